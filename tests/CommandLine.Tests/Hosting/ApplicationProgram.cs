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

    /// <summary>The argument that chooses an application.</summary>
    public static string ArgumentFor(IApplication application) =>
        Option + (application is Tally tally ? $"{tally.Version},{tally.Step}" : application.Name);

    public static Task<int> Main(string[] args)
    {
        string chosen = args.Single(argument => argument.StartsWith(Option, StringComparison.Ordinal));
        IApplication application = chosen[Option.Length..].Split(',') is [var version, var step]
            ? new Tally(int.Parse(version, CultureInfo.InvariantCulture), int.Parse(step, CultureInfo.InvariantCulture))
            : chosen == ArgumentFor(new Fees()) ? new Fees() : new SmallBank();
        return AurigraphSim.RunAsync([.. args.Where(argument => argument != chosen)], application);
    }
}
