using System.CommandLine;
using System.CommandLine.Parsing;
using Aurigraph.Calibration.Monitoring;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>The options with which <c>calibrate</c> learns from the metrics of a running network.</summary>
internal sealed class MonitoringOptions
{
    private readonly Option<string> _source = Text("--prometheus", "URL|FILE",
        "Fits the costs to the metrics of a running network instead of measuring this machine. Give the address of the network's " +
        "Prometheus server, or a file written by --export.");
    private readonly Option<string> _scenario = Text("--scenario", "FILE",
        "With --prometheus: the scenario that describes the running network.");
    private readonly Option<string> _from = Text("--from", "TIME",
        "With --prometheus: the start of the period to read. Give a date such as 2031-03-02T14:30:00Z, a Unix time, or a time ago such " +
        "as 2h. Default: 48 hours before the end.");
    private readonly Option<string> _to = Text("--to", "TIME",
        "With --prometheus: the end of the period, written like --from. Default: now.");
    private readonly Option<string> _mapping = Text("--mapping", "NAME|FILE",
        "With --prometheus: the queries that suit the monitored software. Give `aurigraph`, `etcd` or a file of " +
        "queries. Default: aurigraph.");
    private readonly Option<string> _credentials = Text("--credentials", "FILE",
        "With --prometheus: a file with a bearer token, or with user:password.");
    private readonly Option<string[]> _headers = new("--header")
    {
        Description = "With --prometheus: a header for each query, such as the tenant in 'X-Scope-OrgID: team-a'. Can be repeated.",
        HelpName = "NAME:VALUE",
    };
    private readonly Option<string> _export = Text("--export", "FILE",
        "With --prometheus: saves the query results to this file, so that --prometheus FILE can use them offline.");
    private readonly Option<string> _trace = Text("--trace", "FILE",
        "With --prometheus: writes the observed load to a CSV file that `workload.arrival` can replay as a trace.");
    private readonly Option<string[]> _set = CommonArguments.Set();
    private readonly SlowdownOption _slowdown = new(takesAuto: false);
    private readonly Option<string> _output;

    /// <summary>Adds the options and their checks to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="output">Its option for the cost table.</param>
    /// <param name="ofMachines">Its options for measuring machines, which exclude these.</param>
    public MonitoringOptions(Command command, Option<string> output, params Option[] ofMachines)
    {
        _output = output;
        foreach (Option option in new Option[] { _source, _scenario, _set, _from, _to, _mapping, _credentials, _headers, _export, _trace })
            command.Add(option);
        _slowdown.AddTo(command);
        Option[] dependent = [.. command.Options.SkipWhile(option => option != _scenario)];
        command.Validators.Add(parsed => Validate(parsed, dependent, ofMachines));
    }

    /// <summary>What a valid command line asks for; null without <c>--prometheus</c>.</summary>
    public LearningRequest? Read(ParseResult parsed) => parsed.GetValue(_source) is not { } source ? null : new LearningRequest(
        new HistoryRequest(source)
        {
            From = parsed.GetValue(_from),
            To = parsed.GetValue(_to),
            Mapping = parsed.GetValue(_mapping) ?? new HistoryRequest(source).Mapping,
            CredentialsFile = parsed.GetValue(_credentials),
            Headers = parsed.GetValue(_headers) ?? [],
            ExportFile = parsed.GetValue(_export),
        },
        parsed.GetValue(_scenario)!, parsed.GetValue(_set) ?? [], _slowdown.Overrides(parsed), parsed.GetValue(_output)!,
        parsed.GetValue(_trace));

    private static Option<string> Text(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    private void Validate(CommandResult parsed, Option[] dependent, Option[] ofMachines)
    {
        bool IsGiven(Option option) => parsed.GetResult(option) is { Implicit: false };
        if (!IsGiven(_source))
        {
            foreach (Option option in dependent.Where(IsGiven))
                parsed.AddError($"{option.Name}: it applies only to a running network; add --prometheus URL, or remove it.");
            return;
        }
        foreach (Option option in ofMachines.Where(IsGiven))
            parsed.AddError($"{option.Name}: --prometheus reads the metrics of a network and measures no machine; remove one of the two.");
        if (!IsGiven(_scenario))
            parsed.AddError("--prometheus: it needs the scenario that describes the network; add --scenario FILE.");
        if (!IsGiven(_output))
            parsed.AddError("--prometheus: it needs a file for the cost table; add --out costs.yaml.");
        foreach (Option option in new[] { _source, _from, _to, _mapping }.Where(o => parsed.GetValue(o)?.Trim() is ""))
            parsed.AddError($"{option.Name}: {option.HelpName} was expected and an empty text was given.");
    }
}
