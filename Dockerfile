# The tool as an image. Build it in this folder, then run scenarios of the current folder:
#   docker build -t aurigraph-sim --build-arg REGISTRY=HOST .
#   docker run --rm -v "$PWD:/work" --user "$(id -u):$(id -g)" aurigraph-sim run my.yaml
# HOST is a registry with the official .NET images: Microsoft's own, or your mirror of it.
ARG REGISTRY

FROM ${REGISTRY}/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
# The result contains machine code, so both stages must have the same platform.
RUN dotnet publish scenarios/CommandLine -c Release -o /app -p:UseAppHost=false

FROM ${REGISTRY}/dotnet/aspnet:11.0
COPY --from=build /app /app
WORKDIR /work
ENTRYPOINT ["dotnet", "/app/aurigraph-sim.dll"]
