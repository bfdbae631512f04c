using System.Reflection;
using System.Runtime.InteropServices;

namespace Aurigraph.Units;

/// <summary>Which release this is. It is information for people: nothing is refused or counted as a difference because of it.</summary>
public static class ProgramRelease
{
    private const int CommitDigits = 8;

    /// <summary>The version, for example <c>0.2.0</c>.</summary>
    public static string Version { get; } =
        typeof(ProgramRelease).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";

    /// <summary>The first digits of the commit that <c>aurigraph-sim</c> was built from. Null if it was built without git, or if another
    /// program hosts these libraries.</summary>
    /// <remarks>The build writes it to the program's runtimeconfig.json, so a new commit changes no assembly.</remarks>
    public static string? Commit { get; } =
        AppContext.GetData("Aurigraph.Commit") is string { Length: >= CommitDigits } commit ? commit[..CommitDigits] : null;

    /// <summary>Version and commit, for example <c>0.2.0 (1f0c9a77)</c>.</summary>
    public static string Text { get; } = TextOf(Version, Commit);

    /// <summary>The runtime of this process, for example <c>.NET 11.0.1</c>.</summary>
    public static string Runtime { get; } = RuntimeInformation.FrameworkDescription;

    /// <summary>Like <see cref="Text"/>, for any release.</summary>
    public static string TextOf(string version, string? commit) => commit is null ? version : $"{version} ({commit})";
}
