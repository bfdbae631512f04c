using System.Security.Cryptography;
using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Fuzzing;

/// <summary>Executes a fixed sample of an application's calls, and compares what several processes made of it.
/// <para>All simulated nodes share one process, so they agree on everything that .NET chooses once per process, such as the order of an
/// immutable dictionary. Real nodes do not.</para></summary>
public static class CallSample
{
    private const int Calls = 5_000;

    /// <summary>Begins each line, so that whatever else the application prints is left out.</summary>
    private const string Mark = "call\t";

    /// <summary>Returns a line with the call and its result for each call. The sample ends at a call that would stop a node; the seeds
    /// report such calls.</summary>
    /// <exception cref="FaultyApplicationException">The application fails to set up its state, or to generate a call.</exception>
    public static IEnumerable<string> Lines(IApplication application, Accounts accounts)
    {
        using var guard = new CallGuard(endSeed: () => { });
        IApplication guarded = guard.Around(application);
        long records = Math.Min(accounts.Records, SampledSetUp.RecordsMax);
        var load = new SampledLoad(application, accounts with { Records = records });
        var values = new AccountValues();
        var ledger = new SampleLedger();
        SampledSetUp.Write(new Genesis(application, accounts.Count, records), ledger);
        while (load.Count < Calls && !load.IsComplete && !ledger.IsFull)
        {
            var call = new CopiedCall(load.Next());
            string result = Execute(guarded, call, values, ledger);
            if (guard.Finding is not null)
                yield break;
            string words = $"{CallWords.Kind(application, call.Transaction)} {CallWords.Content(call.Transaction)}";
            yield return $"{Mark}{words}\t{Convert.ToHexString(SHA256.HashData([.. call.Data]))}\t{result}";
        }
    }

    /// <summary>Describes the first call on which two processes differ; null if they agree.</summary>
    /// <param name="first">What one process has printed.</param>
    /// <param name="second">What the other has printed.</param>
    public static Finding? Difference(IEnumerable<string> first, IEnumerable<string> second)
    {
        foreach ((int place, (string[] one, string[] other)) in Fields(first).Zip(Fields(second)).Index())
        {
            if (one is not [string call, string data, string result] || other is not [_, _, string otherResult])
                continue;
            string difference = call != other[0] || data != other[1] ? $"is generated in one process, but {other[0]} in another"
                : result != otherResult ? $"{result} in one process, but {otherResult} in another" : "";
            if (difference.Length > 0)
            {
                return new Finding($"application: generated call {place + 1}, {call}, {difference}. Look for code that depends on the "
                    + "process, such as a loop over an ImmutableDictionary or ImmutableHashSet with string keys, and use a sorted one");
            }
        }
        return null;
    }

    private static IEnumerable<string[]> Fields(IEnumerable<string> lines) =>
        lines.Select(line => line.Split(Mark, 2)).Where(parts => parts.Length == 2).Select(parts => parts[1].Split('\t'));

    /// <summary>Executes a call on the ledger, and says what became of it.</summary>
    private static string Execute(IApplication application, CopiedCall call, AccountValues values, SampleLedger ledger)
    {
        bool isApplied = ledger.Run(application, call, values);
        if (values.Failure is not null)
            return "is invalid";
        string code = values.ResultCode == 0 ? "" : $" with the result code {values.ResultCode}";
        if (!isApplied)
            return $"is declined{code}";
        IEnumerable<string> records = values.ChangedRecords.Select(record => $", {RecordKeys.Quoted(record.Key)} "
            + (record.Value is null ? "deleted" : $"with the hash {Convert.ToHexStringLower(SHA256.HashData(record.Value), 0, 8)}"));
        return $"leaves the values [{string.Join(", ", call.Writes.Select(account => values[account]))}]{string.Concat(records)}{code}";
    }
}
