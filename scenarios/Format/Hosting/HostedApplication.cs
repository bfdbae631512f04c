using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Applications.Trials;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>A user's application that scenarios can select, with what was found out about it. Thread-safe.</summary>
public sealed class HostedApplication
{
    private const int MixesMax = 1_000;

    private static readonly ConditionalWeakTable<IApplication, HostedApplication> Known = [];
    private static readonly AsyncLocal<HostedApplication?> InScope = new();

    private readonly Lazy<IReadOnlyList<UnrepeatableUse>> _uses;
    private readonly ConcurrentDictionary<(Accounts Accounts, string Times), TransactionMix> _mixes = new();
    private readonly ConcurrentDictionary<(int Version, long Accounts, long Records), SetUpSample> _setUps = new();

    private HostedApplication(IApplication code) => (Code, _uses) = (code, new(() => UsesIn(code)));

    /// <summary>The application of a user's program, which sets it once, before any command runs; otherwise null.</summary>
    public static HostedApplication? OfProgram { get; set; }

    /// <summary>The application that scenarios can select here; null if there is only the built-in one.</summary>
    public static HostedApplication? Current => InScope.Value ?? OfProgram;

    /// <summary>The user's object.</summary>
    public IApplication Code { get; }

    /// <summary>Why it cannot be run, each with a remedy and without a final full stop; usually empty.</summary>
    public IReadOnlyList<string> Problems =>
        [
            .. ScheduledApplication.VersionsOf(Code).SelectMany(DeclarationRules.BrokenBy).Distinct(),
            .. _uses.Value.Where(use => use.IsCertain).Select(use => use.Text),
        ];

    /// <summary>Sentences on code that may give different results on different nodes; usually empty.</summary>
    public IReadOnlyList<string> Doubts => [.. _uses.Value.Where(use => !use.IsCertain).Select(use => $"{use.Text}.")];

    /// <summary>Returns the same instance for the same object, so that each is examined only once.</summary>
    public static HostedApplication Of(IApplication code) => Known.GetValue(code, known => new HostedApplication(known));

    /// <summary>The application that a scenario selects with a name: <see cref="Current"/>, or one that <c>fuzz</c> brings along.
    /// Null if none has that name.</summary>
    public static HostedApplication? Named(string name) =>
        Current?.Code.Name == name ? Current : name switch
        {
            TrialTokens.OwnName => Of(TrialTokens.Newest),
            TrialRecords.OwnName => Of(TrialRecords.Instance),
            _ => null,
        };

    /// <summary>Makes this the <see cref="Current"/> application for some work and the tasks that it starts. Other threads are not
    /// affected, so parallel tests can use different objects with one name.</summary>
    public T During<T>(Func<T> work)
    {
        HostedApplication? outer = InScope.Value;
        InScope.Value = this;
        try
        {
            return work();
        }
        finally
        {
            InScope.Value = outer;
        }
    }

    /// <summary>Like <see cref="SampledMix.Of"/>, but remembered: a study reads its scenario thousands of times.</summary>
    internal TransactionMix MixFor(Accounts accounts, IReadOnlyList<double> cpuNs)
    {
        if (_mixes.Count > MixesMax)
            _mixes.Clear();
        return _mixes.GetOrAdd((accounts with { AddedRecords = 0 }, string.Join(' ', cpuNs)),
            static (key, of) => SampledMix.Of(of.Code, key.Accounts, of.cpuNs), (Code, cpuNs));
    }

    /// <summary>Like <see cref="SampledSetUp.Of"/>, but remembered.</summary>
    internal SetUpSample SetUpFor(Genesis genesis)
    {
        if (_setUps.Count > MixesMax)
            _setUps.Clear();
        return _setUps.GetOrAdd(
            (genesis.FirstVersion.Version, genesis.Accounts, genesis.Records), static (_, of) => SampledSetUp.Of(of), genesis);
    }

    private static UnrepeatableUse[] UsesIn(IApplication code) =>
        [.. ScheduledApplication.VersionsOf(code).Select(version => version.GetType()).Distinct().SelectMany(CodeScan.Of).Distinct()];
}
