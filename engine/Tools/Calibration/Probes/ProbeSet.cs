using Aurigraph.Experiment;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Calibration.Probes;

/// <summary>All probes of a calibration, and the resources that they share.</summary>
internal sealed class ProbeSet : IDisposable
{
    private readonly Stack<IDisposable> _probes = new();

    private ProbeSet()
    {
    }

    /// <summary>Probes that run in turn with the reference kernel.</summary>
    public IReadOnlyList<ICostProbe> Processor { get; private set; } = [];

    /// <summary>Probes of disk, log and state store, and of ratios, which run one after the other without that kernel.</summary>
    public IReadOnlyList<ICostProbe> Disk { get; private set; } = [];

    /// <summary>Prepares all probes.</summary>
    /// <param name="folder">The folder for temporary files and stores, which are deleted on disposal.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static ProbeSet Create(string folder)
    {
        var probes = new ProbeSet();
        try
        {
            // Start with the disk, so that a folder that cannot be written fails at once.
            ICostProbe[] disk = [.. probes.OnDisk(folder)];
            StoreReads reads = probes.Add(new StoreReads(folder));
            VerifyGroupSpeedupProbe groups = probes.Add(new VerifyGroupSpeedupProbe());
            probes.Disk = [.. disk, new StoreMissCpuProbe(reads), new StoreCompressionRatioProbe(reads), groups];
            probes.Processor = [.. probes.OnProcessor(), new StoreReadCpuProbe(reads)];
            return probes;
        }
        catch
        {
            probes.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        while (_probes.TryPop(out IDisposable? part))
            part.Dispose();
    }

    private IEnumerable<ICostProbe> OnDisk(string folder)
    {
        yield return Add(new DiskSyncLatencyProbe(folder));
        yield return Add(new DiskSyncSpreadProbe(folder));
        LargeWrites writes = Add(new LargeWrites(folder));
        yield return new DiskBandwidthProbe(writes);
        yield return new DiskSyncOvertakingProbe(writes);
        // Where a file stays in the page cache, these probes would measure memory.
        if (SystemCalls.Current.CanUncache)
        {
            yield return Add(new DiskReadBandwidthProbe(folder));
            yield return Add(new DiskReadIopsProbe(folder));
            yield return Add(new DiskReadLatencyProbe(folder));
        }
        yield return Add(new StoreMergePerByteProbe(folder));
        yield return Add(new StoreMergePerByteProbe(folder, CostTable.RecordBytes));
        DurableLog log = Add(new DurableLog(folder));
        yield return new LogWriteConstantProbe(log);
        yield return new LogWritePerByteProbe(log);
        yield return new LogWriteLatencyProbe(log);
        yield return new LogWriteRateProbe(log);
        yield return Add(new CheckpointPerAccountProbe(folder));
    }

    private IEnumerable<ICostProbe> OnProcessor()
    {
        yield return Add(new MessageConstantProbe());
        yield return Add(new MessagePerByteProbe());
        yield return Add(new TlsPerRequestProbe());
        yield return Add(new TlsPerByteProbe());
        yield return Add(new VerifySignatureProbe(SignatureScheme.Ed25519, "ed25519"));
        yield return Add(new VerifySignatureProbe(SignatureScheme.EcdsaP256, "ecdsa-p256"));
        yield return Add(new VerifySignatureProbe(SignatureScheme.MlDsa44, "ml-dsa-44"));
        yield return Add(new VerifySignatureProbe(SignatureScheme.MlDsa65, "ml-dsa-65"));
        yield return Add(new VerifySignatureProbe(SignatureScheme.MlDsa87, "ml-dsa-87"));
        yield return Add(new HashConstantProbe());
        yield return Add(new HashPerByteProbe());
        yield return Add(new BatchPerTransactionProbe());
        yield return Add(new ApplyPerTransactionProbe());
        yield return Add(new ContextSwitchProbe());
    }

    private T Add<T>(T part)
        where T : IDisposable
    {
        _probes.Push(part);
        return part;
    }
}
