using System.Text;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Estimates what each kind of an application does with records, without executing a call: reading a scenario must not depend
/// on code that may hang. A key counts as a new record the first time that it is written, unless the set-up created it. A value is
/// assumed to have the size of the set-up's values, or of the call's data if that is larger. Deletions are not seen, so growth can be
/// overestimated.</summary>
internal sealed class SampledRecords : IStateWriter
{
    private readonly List<SampledCall> _calls = [];

    // The keys that the calls write, and that nothing has written so far.
    private readonly HashSet<string> _unwritten = new(StringComparer.Ordinal);
    private (long Count, long Bytes) _values;

    private SampledRecords()
    {
    }

    /// <summary>The use of each kind; the default for all of them if the application has no records.</summary>
    /// <exception cref="FaultyApplicationException">The set-up or the generator fails.</exception>
    public static RecordUse[] Of(IApplication application, Accounts accounts)
    {
        if (application.RecordBytesMax == 0)
            return new RecordUse[application.Kinds.Count];
        SampledRecords sample = new();
        // Only the set-up shows the size of the records that a load assumes.
        Accounts few = accounts with { Records = Math.Min(accounts.DrawnRecords, SampledSetUp.RecordsMax) };
        for (var load = new SampledLoad(application, few); !load.IsComplete;)
            sample.Add(load.Next());
        SampledSetUp.Write(new Genesis(application, few.Count, few.Records), sample);
        // A load with few keys creates them early, and that is no growth.
        (SampledCall Call, int Creates)[] all = [.. sample._calls.Select(call => (call, call.WriteKeys.Count(sample._unwritten.Remove)))];
        ILookup<int, (SampledCall Call, int Creates)> late = all[(all.Length / 2)..].ToLookup(one => one.Call.Kind);
        return [.. application.Kinds.Select((_, kind) => sample.UseOf([.. late[kind]], application.RecordBytesMax))];
    }

    /// <inheritdoc/>
    public void SetAccount(int account, long value)
    {
        // Only records matter here.
    }

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value)
    {
        _unwritten.Remove(key);
        _values = (_values.Count + 1, _values.Bytes + value.Length);
    }

    private void Add(in Transaction call)
    {
        string[] keys = [.. call.WriteKeys, .. call.ReadKeys];
        string[] written = [.. keys.Take(call.WriteKeys.Length).Distinct(StringComparer.Ordinal)];
        _unwritten.UnionWith(written);
        _calls.Add(new SampledCall(call.Kind, written, call.ReadKeys.Length, keys.Sum(Encoding.UTF8.GetByteCount), call.Data.Length));
    }

    private RecordUse UseOf((SampledCall Call, int Creates)[] calls, int valueBytesMax)
    {
        double written = calls.Sum(one => one.Call.WriteKeys.Length), read = calls.Sum(one => one.Call.Reads);
        if (written + read == 0)
            return default;
        double creates = calls.Sum(one => one.Creates);
        double ofSetUp = _values.Count == 0 ? valueBytesMax : (double)_values.Bytes / _values.Count;
        double ofData = calls.Sum(one => (double)one.Call.DataBytes) / Math.Max(1, written);
        return new RecordUse(read / calls.Length, (written - creates) / calls.Length, creates / calls.Length,
            (int)Math.Ceiling(calls.Sum(one => (double)one.Call.KeyBytes) / (written + read)),
            (int)Math.Ceiling(Math.Min(valueBytesMax, Math.Max(ofSetUp, ofData))));
    }

    private sealed record SampledCall(int Kind, string[] WriteKeys, int Reads, int KeyBytes, int DataBytes);
}
