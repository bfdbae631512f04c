using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Compose;

/// <summary>The Dockerfile of a node: built with the SDK in a first stage, run without it.</summary>
internal static class ImageFile
{
    /// <summary>Path within the rollout.</summary>
    public const string Path = "Dockerfile";

    /// <summary>Path of the list of files to leave out of the build. The builder finds it by this name.</summary>
    public const string IgnorePath = "Dockerfile.dockerignore";

    private const string FromSources = """
        ARG SDK_IMAGE=${REGISTRY}/dotnet/sdk:11.0
        ARG RUNTIME_IMAGE=${REGISTRY}/dotnet/aspnet:11.0

        FROM ${SDK_IMAGE} AS build
        WORKDIR /source
        COPY . .
        RUN dotnet publish scenarios/CommandLine -c Release -o /program -p:RestoreLockedMode=true

        FROM ${RUNTIME_IMAGE}
        WORKDIR /program
        COPY --from=build /program .
        """;

    /// <summary>Only the user knows how to build their program, and where its packages come from.</summary>
    private const string FromPublished = """
        ARG RUNTIME_IMAGE=${REGISTRY}/dotnet/aspnet:11.0

        FROM ${RUNTIME_IMAGE}
        WORKDIR /program
        COPY . .
        """;

    /// <summary>Name of the image.</summary>
    public static string Tag => $"{ProgramName.Text.ToLowerInvariant()}:local";

    /// <summary>Path of the program in the image.</summary>
    public static string Program => $"/program/{ProgramName.Text}.dll";

    /// <summary>The placeholder for the folder that the image is built from.</summary>
    public static string Context => ProgramName.IsOfUser ? "OUTPUT_OF_DOTNET_PUBLISH" : "PATH_OF_THE_SOURCES";

    /// <summary>The content of the Dockerfile.</summary>
    public static string Text => $$"""
        # Build it: docker build -t {{Tag}} --build-arg REGISTRY=HOST -f THIS_FILE {{Context}}
        # HOST is a registry with the official .NET images: Microsoft's own, or your mirror of it.
        ARG REGISTRY
        {{(ProgramName.IsOfUser ? FromPublished : FromSources)}}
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
