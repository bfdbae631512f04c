using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Applications.Trials;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Runs the application for the <see cref="PlainLedger"/>, one call after the other, and checks its invariant. For the user's own
/// application, it also finds the first call to which a node gives another result.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="note">Takes a violation.</param>
/// <param name="rude">Knows which calls were changed; null if none was.</param>
internal sealed class ApplicationAudit(ExperimentDefinition experiment, Action<string?> note, RudeClient? rude = null)
{
    /// <summary>The name of the safety property.</summary>
    public const string Property = "application";

    private readonly PlainSchedule _versions =
        new(experiment.Application ?? new Payments(experiment.Workload.Mix), experiment.Schedule.EarlierVersions,
            experiment.Schedule.SkippedCalls);
    private readonly AccountValues _before = new(), _after = new();

    // For each entry, the effects of its executed calls, in their order.
    private readonly Dictionary<long, List<ulong>> _effects = [];
    private readonly OutcomeTally _generated = new();
    private long _failures;
    private string? _firstFailure;

    // From then on, balances may be so extreme that an ordinary call has good reason to throw.
    private bool _hasChangedCallApplied;

    /// <summary>The number of executed calls that a client had changed.</summary>
    public long ChangedCalls { get; private set; }

    /// <summary>The last entry with a call that has thrown or has changed the total; 0 if there is none.</summary>
    public long LastFailedEntry { get; private set; }

    /// <summary>What became of the other calls; null unless clients change calls.</summary>
    public OutcomeTally? GeneratedOutcomes => rude is null ? null : _generated;

    /// <summary>Says that the user's own application has thrown or has used an account that it did not name; null if it has not.
    /// That is a right answer to a changed call, which therefore does not count.</summary>
    public Warning? Warning => experiment.OwnApplication() is null || _firstFailure is null ? null : new(Warning.ApplicationFailed,
        $"{Counted.Of(_failures, "transaction")} failed in the application and changed nothing. The first was {_firstFailure}");

    /// <summary>Executes a call.</summary>
    /// <param name="place">Where it is in the log.</param>
    /// <param name="bytes">The whole transaction.</param>
    /// <param name="read">Returns the balance of an account.</param>
    /// <param name="write">Changes the balance of an account.</param>
    /// <param name="records">The records.</param>
    public TransferResult Execute(
        CallPlace place, ReadOnlySpan<byte> bytes, Func<int, long> read, Action<int, long> write, PlainRecords records)
    {
        long index = place.Entry;
        string? change = rude?.ChangeOf(bytes);
        TransferOutcome outcome = !Call.TryRead(bytes, experiment.Workload.Accounts.Count, out Transaction call) ? TransferOutcome.Invalid
            : call.Kind == Call.DeploymentKind ? TransferOutcome.NoTransfer
            : IsLeftOut(place, call) ? TransferOutcome.Invalid : Run(index, call with { LogIndex = index }, change, read, records);
        if (change is null)
            _generated.Add((byte)call.Kind, outcome);
        else
            (ChangedCalls, _hasChangedCallApplied) = (ChangedCalls + 1, _hasChangedCallApplied || outcome == TransferOutcome.Applied);
        ushort code = outcome is TransferOutcome.Applied or TransferOutcome.Uncovered ? (ushort)_after.ResultCode : default;
        ulong effect = (ulong)outcome + ((ulong)code << 8);
        foreach (int account in outcome == TransferOutcome.Applied ? call.Writes : [])
        {
            write(account, _after[account]);
            effect = StableHash.Mix(effect, _after[account]);
        }
        foreach ((string key, byte[]? value) in outcome == TransferOutcome.Applied ? _after.ChangedRecords : [])
        {
            records.Put(index, key, value);
            effect = StableHash.Mix(effect, RecordTotals.Of(key, value).Hash);
        }
        _effects.TryAdd(index, []);
        _effects[index].Add(effect);
        return new TransferResult(outcome) { Code = code };
    }

    /// <summary>Names the first call of an entry whose effect on a node differs from its effect here; null if none does.</summary>
    public string? Difference(Executed executed)
    {
        if (executed.Effects.IsEmpty || !_effects.TryGetValue(executed.Index.Value, out List<ulong>? effects))
            return null;
        int position = executed.Effects.Span.CommonPrefixLength([.. effects]);
        if (position == effects.Count || effects.Count != executed.Effects.Length)
            return null;
        Range range = new TransactionRanges(executed.Content.Span, executed.Size).ToArray()[position];
        string which = Call.TryRead(executed.Content.Span[range], long.MaxValue, out Transaction call)
            ? Words(executed.Index.Value, call, rude?.ChangeOf(executed.Content.Span[range])) : "no call";
        return $"{Property}: {executed.Node} gets another result than the plain model for transaction {position + 1} of entry "
            + $"{executed.Index}, {which}. Execute must depend only on the transaction, its accounts and its records: not on a "
            + "clock, on random numbers or on state of its own";
    }

    private bool IsLeftOut(CallPlace place, in Transaction call) =>
        experiment.Application is not null && (_versions.Skips(place) || call.Kind >= _versions.At(place.Entry).Kinds.Count);

    private TransferOutcome Run(long index, in Transaction call, string? change, Func<int, long> read, PlainRecords records)
    {
        int[] accounts = [.. call.Writes, .. call.Reads];
        long[] values = [.. accounts.Select(read)];
        values.CopyTo(_before.Open(call));
        values.CopyTo(_after.Open(call));
        for (int key = 0; key < _after.Keys.Length; key++)
            _before.Records[key] = _after.Records[key] = records.Get(_after.Keys[key]);
        if (_after.Run(_versions.At(index), call))
            return Check(index, call, change);
        if (_after.Failure is not { } failure)
            return TransferOutcome.Uncovered;
        LastFailedEntry = index;
        if (change is not null || _hasChangedCallApplied)
            return TransferOutcome.Invalid;
        _failures++;
        _firstFailure ??= $"{Words(index, call, change)} in entry {index}: {failure.GetType().Name}: {failure.Message}";
        return TransferOutcome.Invalid;
    }

    /// <summary>Nodes survive a call that breaks <see cref="IApplication.KeepsTotal"/>, but it is still a bug. Only an
    /// <see cref="ITrialApplication"/> does that on purpose.</summary>
    private TransferOutcome Check(long index, in Transaction call, string? change)
    {
        string? wrongTotal = !_versions.At(index).KeepsTotal || _after.Total == _before.Total ? null
            : $"{Property}: {Words(index, call, change)} in entry {index} changes the total by {_after.Total - _before.Total}, "
                + $"although {nameof(IApplication.KeepsTotal)} is true";
        note(BrokenInvariant(index, call, change) ?? (experiment.Application is ITrialApplication ? null : wrongTotal));
        LastFailedEntry = wrongTotal is null ? LastFailedEntry : index;
        return wrongTotal is null ? TransferOutcome.Applied : TransferOutcome.Invalid;
    }

    private string? BrokenInvariant(long index, in Transaction call, string? change)
    {
        string how = "is broken";
        try
        {
            if (_versions.At(index).InvariantHolds(call, _before, _after))
                return null;
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            how = $"throws {thrown.GetType().Name} ({thrown.Message})";
        }
        IEnumerable<string> changes = call.Writes.ToArray().Distinct().Where(a => _before[a] != _after[a])
            .Select(a => $"account {a} from {_before[a]} to {_after[a]}")
            .Concat(_after.ChangedRecords.Select(record => $"the record {RecordKeys.Quoted(record.Key)}"));
        return $"{Property}: the invariant of {_versions.At(index).Name} {how} after {Words(index, call, change)} in entry {index}, "
            + "which changes " + string.Join(", ", changes.DefaultIfEmpty("nothing"));
    }

    private string Words(long index, in Transaction call, string? change) =>
        $"{CallWords.Kind(_versions.At(index), call)}{(change is null ? "" : $" with {change}")} {CallWords.Content(call)}";
}
