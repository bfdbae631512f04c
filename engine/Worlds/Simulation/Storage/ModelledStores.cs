using Aurigraph.Experiment.Faults;
using Aurigraph.Node;
using Aurigraph.Node.Events;
using Aurigraph.Node.Membership;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>The stores of a node with <c>simulation.detail: sizes</c>. They take time and remember what is durable, but hold no
/// bytes.</summary>
internal sealed class ModelledStores : INodeStores
{
    private readonly NodeId _self;
    private readonly VirtualLogStore _log;
    private readonly VirtualStateStore _state;
    private readonly VirtualArchive _archive;
    private readonly SeededGenerator _generator;
    private readonly StoreHardware _hardware;
    private int _starts;
    private int _wipes;

    /// <summary>Creates empty stores.</summary>
    /// <param name="settings">The settings of the node.</param>
    /// <param name="hardware">Gives them their times.</param>
    /// <param name="parts">The world.</param>
    /// <param name="generator">The node's source of randomness.</param>
    /// <param name="diskFailed">Called when a request fails.</param>
    public ModelledStores(NodeSettings settings, StoreHardware hardware, WorldParts parts, SeededGenerator generator, Action diskFailed)
    {
        (_self, _state, _generator, _hardware) = (settings.Self, hardware.State, generator, hardware);
        _log = new VirtualLogStore(hardware.Disk, hardware.OnDisk, settings.IsValidator ? parts.Bodies : new StoredBodies())
        {
            Writer = hardware.LogWriter,
            Reader = hardware.LogReader,
            DiskFailed = diskFailed,
            Cache = _state.Cache,
            BodyStored = body => parts.Recorder.On(new BodyDurable(_self, body)),
            BodyDropped = body => parts.Recorder.On(new BodyDropped(_self, body)),
        };
        _archive = new VirtualArchive(hardware.Disk, hardware.OnDisk, hardware.ArchiveWriter);
    }

    /// <inheritdoc/>
    public ILogStore Log => _log;

    /// <inheritdoc/>
    public IStateStore State => _state;

    /// <inheritdoc/>
    public IArchive Archive => _archive;

    /// <inheritdoc/>
    public StoredLog Durable => new(_log.Begin, _log.Entries);

    /// <inheritdoc/>
    public long UnarchivedBytes => _log.Extent.Bytes;

    /// <inheritdoc/>
    public long ArchivedBytes => _archive.Bytes;

    /// <inheritdoc/>
    public List<DiskRequests> Errors => _log.Errors;

    /// <inheritdoc/>
    public void SetRoom(long diskBytes, long freeBytes) => (_log.DiskBytes, _log.FreeBytes) = (diskBytes, freeBytes);

    /// <inheritdoc/>
    public bool IsDamaged => _log.DamageFound(_self) is not null;

    /// <inheritdoc/>
    public string? Open()
    {
        if (_log.DamageFound(_self) is { } damage)
            return damage;
        _starts++;
        _log.Open();
        return null;
    }

    /// <inheritdoc/>
    public (NodeSettings Settings, NodePorts Ports) Complete(NodeSettings settings, NodePorts ports) => (settings, ports);

    /// <inheritdoc/>
    public void Serve(NodeEntry node)
    {
        // Without a data folder, a node has no such work.
    }

    /// <inheritdoc/>
    public void InterruptOpening()
    {
        // Modelled stores write nothing when they open.
    }

    /// <inheritdoc/>
    public void Close(DiskAfterCrash disk)
    {
        _log.Close(disk == DiskAfterCrash.Torn ? _generator.Derive("torn write", _starts) : null);
        _archive.Close();
    }

    /// <inheritdoc/>
    public void Wipe()
    {
        _archive.WholeUpTo = LogIndex.Zero;
        long diskGeneration = _generator.Derive("life", ++_wipes).NextInt64(long.MaxValue - 1) + 1;
        _log.Wipe(new DiskGeneration(diskGeneration, Founders: null, StartedAt: _hardware.Disk.Kernel.Now.Nanoseconds));
    }

    /// <inheritdoc/>
    public void RestoreBackup()
    {
        // A modelled store cannot tell a copy from its original.
    }

    /// <inheritdoc/>
    public void LoseUnsynced() => _state.Cache?.Lose();

    /// <inheritdoc/>
    public void DamageLog() => _log.Damage(_generator.Derive("damage", _starts));
}
