using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Calibration.Contracts;

/// <summary>Records the calls of each kind that are to be timed. In a large new ledger, a call may find nothing to work on, and a kind for
/// one special account may never occur. Such kinds are recorded again in smaller ledgers, which the load soon fills.</summary>
internal sealed class TimedSample(IApplication application, CancellationToken cancellation)
{
    /// <summary>So many calls that took effect are enough for a mean.</summary>
    private const int AppliedEnough = 100;

    private const long SampleNsMax = 2_000_000_000;

    private static readonly int[] LedgerSizes = [1_000_000, 1_000, 50];

    private readonly AccountValues _values = new();

    /// <summary>Returns the calls of each kind, by its position; none for a kind that never occurs.</summary>
    /// <exception cref="FaultyApplicationException">The application cannot be run with a million accounts.</exception>
    public RecordedCall[][] Record()
    {
        RecordedCall[][] best = Record(LedgerSizes[0]);
        foreach (int accounts in LedgerSizes.Skip(1).TakeWhile(_ => best.Any(calls => Applied(calls) < AppliedEnough)))
        {
            if (TryRecord(accounts) is { } smaller)
                best = [.. best.Zip(smaller, Better)];
        }
        return best;
    }

    private static int Applied(RecordedCall[] calls) => calls.Count(call => call.TookEffect);

    private static RecordedCall[] Better(RecordedCall[] known, RecordedCall[] other) =>
        known.Length == 0 || (Applied(known) < AppliedEnough && Applied(other) > Applied(known)) ? other : known;

    /// <summary>An application may demand more accounts than that. The larger ledger then has to do.</summary>
    private RecordedCall[][]? TryRecord(int accounts)
    {
        try
        {
            return Record(accounts);
        }
        catch (FaultyApplicationException)
        {
            return null;
        }
    }

    /// <summary>Each kind has its own share of the time, so a slow kind hides no rare one.</summary>
    private RecordedCall[][] Record(int accounts)
    {
        long records = Math.Min(accounts, SampledSetUp.RecordsMax);
        var load = new SampledLoad(application, new Accounts(accounts, Zipf: 0) { Records = records });
        var ledger = new SampleLedger();
        SampledSetUp.Write(new Genesis(application, accounts, records), ledger);
        List<RecordedCall>[] calls = [.. application.Kinds.Select(_ => new List<RecordedCall>())];
        long[] spentNs = new long[calls.Length];
        while (!load.IsComplete && !ledger.IsFull)
        {
            cancellation.ThrowIfCancellationRequested();
            Transaction made = load.Next();
            if (spentNs[made.Kind] > SampleNsMax / spentNs.Length)
                continue;
            long start = ThreadClock.Nanoseconds;
            calls[made.Kind].Add(new RecordedCall(application, new CopiedCall(made), ledger, _values));
            spentNs[made.Kind] += ThreadClock.Nanoseconds - start;
        }
        return [.. calls.Select(kind => kind.ToArray())];
    }
}
