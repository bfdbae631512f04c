using System.Text;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Tries the set-up of an application with few records, and counts what it writes.</summary>
public sealed class SampledSetUp : IStateWriter
{
    /// <summary>Samples of the set-up and of the load ask for at most so many records.</summary>
    public const long RecordsMax = 2_000;

    private SetUpSample _written;

    private SampledSetUp()
    {
    }

    /// <summary>Runs the set-up.</summary>
    /// <exception cref="FaultyApplicationException">It throws.</exception>
    public static void Write(Genesis genesis, IStateWriter writer)
    {
        try
        {
            genesis.WriteTo(writer);
        }
        catch (ApplicationSetUpException failure)
        {
            throw new FaultyApplicationException(
                $"{failure.Message}; correct the method, or change `workload.accounts.count` or `workload.records.existing`", failure);
        }
    }

    /// <inheritdoc/>
    public void SetAccount(int account, long value) => _written = _written with { SetsAccounts = true };

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value) =>
        _written = new(_written.SetsAccounts, _written.Records + 1, _written.RecordBytes + Encoding.UTF8.GetByteCount(key) + value.Length);

    /// <summary>Estimates what a set-up writes. Beyond the sample, it is taken to grow as it does from half of the sample on.</summary>
    /// <exception cref="FaultyApplicationException">It throws.</exception>
    internal static SetUpSample Of(Genesis genesis)
    {
        SetUpSample whole = Count(genesis with { Records = Math.Min(genesis.Records, RecordsMax) });
        if (genesis.Records <= RecordsMax)
            return whole;
        SetUpSample half = Count(genesis with { Records = RecordsMax / 2 });
        double steps = (genesis.Records - RecordsMax) / (RecordsMax / 2.0);
        long Scaled(long atHalf, long atWhole) => atWhole + (long)(Math.Max(0, atWhole - atHalf) * steps);
        return whole with { Records = Scaled(half.Records, whole.Records), RecordBytes = Scaled(half.RecordBytes, whole.RecordBytes) };
    }

    private static SetUpSample Count(Genesis genesis)
    {
        var counter = new SampledSetUp();
        Write(genesis, counter);
        return counter._written;
    }
}
