using System.Globalization;
using Aurigraph.Applications;
using Aurigraph.Sim;
using Bank;

namespace Aurigraph.CommandLine.Tests.Hosting;

/// <summary>Makes this assembly a user's program, so that tests can start real processes with an application.</summary>
internal static class ApplicationProgram
{
    private const string Option = "--application=";

    public static string Path => typeof(ApplicationProgram).Assembly.Location;

    /// <summary>The first <see cref="Tally"/> as a program of the previous release, which .ci/previous-release builds; null without
    /// that.</summary>
    public static string? OfPreviousRelease => Environment.GetEnvironmentVariable("AURIGRAPH_OLD_PROGRAM") is { Length: > 0 } tool
        ? System.IO.Path.Combine(System.IO.Path.GetDirectoryName(tool)!, "tally", "tally.dll") : null;

    /// <summary>The argument that chooses an application.</summary>
    public static string ArgumentFor(IApplication application) =>
        Option + (application is Tally tally ? $"{tally.Version},{tally.Step}" : application.GetType().Name);

    public static Task<int> Main(string[] args)
    {
        string chosen = args.Single(argument => argument.StartsWith(Option, StringComparison.Ordinal));
        IApplication application = chosen[Option.Length..].Split(',') is [var version, var step]
            ? new Tally(int.Parse(version, CultureInfo.InvariantCulture), int.Parse(step, CultureInfo.InvariantCulture))
            : Array.Find<IApplication>([new Fees(), new KeyedTally(), new Shelf()], other => chosen == ArgumentFor(other))
                ?? new SmallBank();
        return AurigraphSim.RunAsync([.. args.Where(argument => argument != chosen)], application);
    }
}
