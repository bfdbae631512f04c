using Aurigraph.Experiment;

namespace Aurigraph.Rollout.Compose;

/// <summary>The Dockerfile of a node: built with the SDK in a first stage, run without it.</summary>
internal static class ImageFile
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "Dockerfile";

    /// <summary>Path of the list of files to leave out of the build. The builder finds it by this name.</summary>
    public const string IgnorePath = "Dockerfile.dockerignore";

    /// <summary>Name of the image.</summary>
    public const string Tag = "aurigraph-sim:local";

    /// <summary>Path of the program in the image.</summary>
    public const string Program = "/program/aurigraph-sim.dll";

    /// <summary>The content of the Dockerfile.</summary>
    public static string Text => $$"""
        # Build it: docker build -t aurigraph-sim:local --build-arg REGISTRY=HOST -f THIS_FILE PATH_OF_THE_SOURCES
        # HOST is a registry with the official .NET images: that of Microsoft, or your mirror of it.
        ARG REGISTRY
        ARG SDK_IMAGE=${REGISTRY}/dotnet/sdk:10.0
        ARG RUNTIME_IMAGE=${REGISTRY}/dotnet/aspnet:10.0

        FROM ${SDK_IMAGE} AS build
        WORKDIR /source
        COPY . .
        RUN dotnet publish scenarios/CommandLine -c Release -o /program -p:RestoreLockedMode=true

        FROM ${RUNTIME_IMAGE}
        WORKDIR /program
        COPY --from=build /program .
        # A new volume takes over the owner and permissions of this folder.
        RUN mkdir -p /var/lib/aurigraph && chown "$APP_UID" /var/lib/aurigraph
        USER $APP_UID
        # The runtime settings of every node. Without them, a node would set them and start again.
        ENV {{string.Join(" \\\n    ", NodeVariables.All.Select(v => $"{v.Key}={v.Value}"))}}
        ENTRYPOINT ["dotnet", "{{Program}}"]

        """.ReplaceLineEndings("\n");

    /// <summary>The content of the list of files to leave out.</summary>
    public static string Ignore => """
        **/bin
        **/obj
        .git
        results
        docs/pictures

        """.ReplaceLineEndings("\n");
}
