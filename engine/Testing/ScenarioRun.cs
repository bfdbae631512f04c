using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Checks;
using Aurigraph.Reports.Comparison;
using Aurigraph.Reports.Summary;
using Aurigraph.Scenarios;
using Aurigraph.Units;
using Xunit.Sdk;

namespace Aurigraph.Sim.Testing;

/// <summary>A finished simulation, with assertions. Each returns the run, so they can be chained. One that fails throws
/// <see cref="XunitException"/> with what it found and the command that repeats the run.</summary>
public sealed class ScenarioRun
{
    private const int EventsShownMax = 10;

    private readonly ExperimentDefinition _experiment;
    private readonly RareEvents _events;
    private readonly string _command;

    internal ScenarioRun(ExperimentDefinition experiment, RunResult result, RareEvents events, string command) =>
        (_experiment, Result, _events, _command) = (experiment, result, events, command);

    /// <summary>Everything that the run measured.</summary>
    public RunResult Result { get; }

    /// <summary>Elections, faults, restarts and other rare events, in order of time.</summary>
    /// <exception cref="InvalidOperationException">The run has more than a million of them.</exception>
    public IReadOnlyList<RunEvent> Events => _events.All;

    /// <summary>Returns a figure in the unit of summary.json, such as milliseconds. Fails if it was not measured.</summary>
    /// <param name="metric">As in thresholds, such as <c>finality.p95</c> or <c>node.memoryPeak.max</c>.</param>
    /// <exception cref="ArgumentException">There is no such metric.</exception>
    public double Figure(string metric) => MetricTable.Find(metric) is null
        ? throw new ArgumentException(MetricTable.Fault(metric), nameof(metric))
        : ResultFile.Of(Result.Scenario, Result.Scenario, SummaryDocument.Text(Result)).Figure(metric, "")
            ?? throw Failure([$"{metric} was not measured."]);

    /// <summary>Asserts that no safety property was violated, and that the check for linearizability did not give up.</summary>
    public ScenarioRun AssertSafe() =>
        Result.Safety.Violations.Count > 0 ? throw Failure(Result.Safety.Violations.Select(v => $"Safety violation: {v}"))
        : Result.Operations is { FailsRun: true } ? throw Failure(["Linearizability is undecided: the check reached its limit."])
        : this;

    /// <summary>Asserts what exit code 0 of <c>run</c> means: the run is safe, and the thresholds in its file hold.</summary>
    public ScenarioRun AssertPasses() => AssertSafe().AssertConditions(Result);

    /// <summary>Asserts thresholds. An undecided one fails, and so does any in a run that violated safety.</summary>
    /// <param name="thresholds">As in scenario files, such as <c>finality.p95 &lt; 200ms</c>; at least one.</param>
    /// <exception cref="ArgumentException">One is not a threshold.</exception>
    public ScenarioRun AssertHolds(params string[] thresholds)
    {
        ArgumentNullException.ThrowIfNull(thresholds);
        ArgumentOutOfRangeException.ThrowIfZero(thresholds.Length);
        return AssertConditions(ResultCompletion.Complete(Result, _experiment with { Thresholds = [.. thresholds.Select(Read)] }));
    }

    /// <summary>Asserts that one of the <see cref="Events"/> contains a text.</summary>
    /// <param name="text">A part of the event's text, such as <c>leads in term</c>.</param>
    /// <param name="from">The earliest virtual time since the start of the run, such as <c>4s</c>; null for the start.</param>
    /// <param name="to">The latest virtual time; null for the end.</param>
    /// <param name="node">The node, such as <c>validator-2</c>; null for any.</param>
    /// <exception cref="ArgumentException">The run has no such time or node.</exception>
    public ScenarioRun AssertEvent(string text, string? from = null, string? to = null, string? node = null)
    {
        if (Matching(text, from, to, node).Any())
            return this;
        RunEvent[] others = [.. Matching(text, null, null, null)];
        throw Failure([$"Expected an event {Describe(text, from, to, node)}.",
            others.Length > 0 ? "Events with this text:" : "No event has this text. Events there:",
            .. Lines(others.Length > 0 ? others : Within(from, to, node))]);
    }

    /// <summary>Asserts that none of the <see cref="Events"/> contains a text.</summary>
    /// <inheritdoc cref="AssertEvent"/>
    public ScenarioRun AssertNoEvent(string text, string? from = null, string? to = null, string? node = null) =>
        Matching(text, from, to, node).ToList() is { Count: > 0 } found
            ? throw Failure([$"Expected no event {Describe(text, from, to, node)}, but found {found.Count}:", .. Lines(found)]) : this;

    private static Threshold Read(string threshold) => ThresholdReader.Read(threshold, out Threshold? read) is { } error
        ? throw new ArgumentException($"{threshold}: {error}", nameof(threshold)) : read!;

    private static VirtualTime Instant(string time) => DurationReader.Read(time, out Duration sinceStart) is { } error
        ? throw new ArgumentException($"{time}: {error}", nameof(time)) : VirtualTime.Zero + sinceStart;

    private static string Describe(string text, string? from, string? to, string? node) =>
        $"\"{text}\" on {node ?? "any node"} from {from ?? "the start"} to {to ?? "the end"}";

    private static IEnumerable<string> Lines(IEnumerable<RunEvent> events) => events.Take(EventsShownMax).Select(e => e.Line);

    private ScenarioRun AssertConditions(RunResult judged) => RunConditions.Of(judged).Where(c => !c.Holds).ToList() is [_, ..] failed
        ? throw Failure(failed.Select(c => $"{c.Condition} does not hold. {c.Finding}")) : this;

    private IEnumerable<RunEvent> Matching(string text, string? from, string? to, string? node)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(text);
        return Within(from, to, node).Where(e => $"{e.Node} {e.Text}".Contains(text, StringComparison.Ordinal));
    }

    // An impossible time or node is refused, because no event could be found there and AssertNoEvent would always pass.
    private IEnumerable<RunEvent> Within(string? from, string? to, string? node)
    {
        VirtualTime first = from is null ? VirtualTime.Zero : Instant(from), last = to is null ? VirtualTime.Never : Instant(to);
        if (first > last)
            throw new ArgumentException($"{from} is after {to}; exchange them.", nameof(from));
        double seconds = ResultCompletion.RunSeconds(Result);
        if (first.Seconds > seconds)
            throw new ArgumentException($"{from}: the run ended after {NumberFormat.Span(seconds)}; name an earlier time.", nameof(from));
        string[] nodes = [.. _experiment.Deployment.AllNodes.Select(n => n.ToString())];
        if (node is not null && !nodes.Contains(node))
            throw new ArgumentException($"`{node}` is not a node of the scenario; name one such as {nodes[0]}.", nameof(node));
        return Events.Where(e => e.At >= first && e.At <= last && (node is null || e.Node.ToString() == node));
    }

    private XunitException Failure(IEnumerable<string> lines) =>
        new(string.Join('\n', lines.Append($"Seed {Result.Seed}; repeat it: {_command}")));
}
