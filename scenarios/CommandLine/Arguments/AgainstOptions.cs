using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.Testbed.Builds;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The options with which <c>run --live</c> compares two builds.</summary>
internal sealed class AgainstOptions
{
    /// <summary>The options of <c>run</c> that also apply to a comparison. The others concern a single run.</summary>
    private static readonly string[] Shared =
    [
        "--live", "--out", "--seed", "--rate", "--set", "--json", "--junit", "--force", "--emulate-network", "--emulate-hardware",
        "--slowdown", "--no-history", "--against", "--pairs", "--fail-on",
    ];

    private readonly Option<string?> _against = new("--against")
    {
        Description = "With --live: runs this build and another in turn, and compares their CPU time, throughput, memory and " +
            "garbage collection.",
        HelpName = "PROGRAM",
    };

    private readonly Option<int?> _pairs = new("--pairs")
    {
        Description = "With --against: how often each build runs [default: as often as fits into five minutes, and at least 3].",
        HelpName = "N",
    };

    private readonly Option<string[]> _failOn = new("--fail-on")
    {
        Description = "With --against: fails with exit code 3 if this build clearly has this change, for example " +
            "\"cpu.perTransactionMs rises 5%\". Can be repeated.",
        HelpName = "RULE",
        AllowMultipleArgumentsPerToken = false,
    };

    /// <summary>Adds the options and their checks to the command.</summary>
    public AgainstOptions(Command command)
    {
        command.Add(_against);
        command.Add(_pairs);
        command.Add(_failOn);
        command.Validators.Add(Validate);
    }

    /// <summary>Reads the options; null without <c>--against</c>.</summary>
    public AgainstRequest? Read(ParseResult parsed) =>
        parsed.GetValue(_against) is { } program ? new(program, parsed.GetValue(_pairs), parsed.GetValue(_failOn) ?? []) : null;

    private void Validate(CommandResult parsed)
    {
        string[] given = [.. parsed.Command.Options.Where(o => parsed.GetResult(o) is { Implicit: false }).Select(o => o.Name)];
        if (parsed.GetValue(_against) is not { } program)
        {
            if (given.Contains(_pairs.Name) || given.Contains(_failOn.Name))
                parsed.AddError("--pairs and --fail-on need --against; add it or remove them.");
            return;
        }
        if (string.IsNullOrWhiteSpace(program))
            parsed.AddError("--against: the name is empty; name the executable of the other build.");
        if (!given.Contains("--live"))
            parsed.AddError("--against needs --live, because a simulation does not show how fast a build is; add --live.");
        if (given.Except(Shared, StringComparer.Ordinal).FirstOrDefault() is { } other)
            parsed.AddError($"{other} applies to a single run, and --against makes many; remove one of them.");
        if (parsed.GetValue(_pairs) is < BuildTurns.PairsMin or > BuildTurns.PairsMax)
            parsed.AddError($"--pairs: a whole number from {BuildTurns.PairsMin} to {BuildTurns.PairsMax} was expected.");
    }
}

/// <summary>A request to compare two builds.</summary>
/// <param name="Program">The other build.</param>
/// <param name="Pairs">How often each build runs; null to let the time decide.</param>
/// <param name="FailOn">The rules, as the user wrote them.</param>
internal sealed record AgainstRequest(string Program, int? Pairs, IReadOnlyList<string> FailOn);
