using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>Reads the accounts that a group of batches names, before they are applied, one group after the other. The store's threads share
/// the accounts of a group; each thread uses a core and then waits for its block. The number of blocks that the cache lacks is the model's
/// expected value, not a random draw. Fractions of a block carry over to the next group. Records count as accounts here.</summary>
/// <param name="disk">The disk that holds the blocks.</param>
/// <param name="cores">The cores that the threads run on.</param>
/// <param name="node">Index of the node within the container, from 0.</param>
/// <param name="onDisk">Index of the node among those that share the disk, from 0.</param>
/// <param name="shape">Provides the costs of reads.</param>
/// <param name="wakes">The node's threads, which pay for waking those of the store; null if that is free.</param>
internal sealed class StateReader(VirtualDisk disk, ICorePool cores, int node, int onDisk, StoreShape shape, NodeThreads? wakes = null)
{
    private Duration _busy;
    private double _owed;
    private bool _hasStarted;

    /// <summary>Transactions applied since the last durable checkpoint began. The node holds their accounts.</summary>
    private double _held;

    /// <summary>When the threads have read all that was begun, by the disk's clock for this node.</summary>
    private double _threadsFreeNs;

    /// <summary>Whether transactions need accounts from the store at all.</summary>
    public bool ReadsAccounts { get; } = shape.Model.OfAccounts().ReadsPerTransaction > 0;

    /// <summary>Whether they need accounts or records from it.</summary>
    public bool ReadsRows { get; } = shape.Model.ReadsPerTransaction > 0;

    /// <summary>Accounts read so far.</summary>
    public double Reads { get; private set; }

    /// <summary>The part of <see cref="Reads"/> that the store was asked for.</summary>
    public double Lookups { get; private set; }

    /// <summary>Accounts read so far without reading an account block from disk.</summary>
    public double Hits { get; private set; }

    /// <summary>Blocks read so far.</summary>
    public double Blocks { get; private set; }

    /// <summary>How long the threads would have needed so far without queueing for disk and cores.</summary>
    public Duration Busy => _busy - Ahead;

    private Duration Ahead => _threadsFreeNs > disk.ClockOf(onDisk) ? disk.TimeUntil(onDisk, _threadsFreeNs) : Duration.Zero;

    /// <summary>The node applies transactions, and so holds their accounts.</summary>
    public void Hold(long transactions) => _held += transactions;

    /// <summary>A checkpoint with the changes of so many transactions is durable, so the node drops their accounts.</summary>
    public void Release(double transactions) => _held = Math.Max(0, _held - transactions);

    /// <summary>Forgets all reads and cached blocks, because the node starts or its state was replaced. At the first start, the scenario
    /// says whether the cache is warm.</summary>
    public void Forget()
    {
        if (_hasStarted)
            shape.EmptyCache();
        (_busy, _threadsFreeNs, _held, _hasStarted) = (Busy, 0, 0, true);
    }

    /// <summary>Starts to read the accounts of a group.</summary>
    /// <param name="transactions">The number of its transactions.</param>
    /// <param name="batches">The number of its batches; at least 1.</param>
    /// <param name="completion">Fires when the accounts are read, unless that takes no time.</param>
    /// <returns>Whether it takes no time.</returns>
    public bool LookUp(long transactions, int batches, IKernelEvent completion)
    {
        StoreModel model = shape.Model;
        shape.Applied(transactions);
        double lookups = transactions * model.ReadsPerTransaction * model.LookupShare(_held, transactions);
        return Read(shape.Model, transactions, lookups, batches, completion);
    }

    /// <summary>Starts to read accounts that a real ledger asks for. They stand for as many transactions as would need that many
    /// lookups.</summary>
    /// <returns>Whether it takes no time. If not, the completion fires when the accounts are read.</returns>
    public bool LookUpAccounts(long accounts, IKernelEvent completion)
    {
        const double ShareMin = 0.01;
        double fewest = accounts / Math.Max(1, shape.Model.ReadsPerTransaction);
        double transactions = fewest / Math.Max(ShareMin, shape.Model.LookupShare(_held, fewest));
        shape.Applied((long)Math.Round(transactions));
        return Read(shape.Model, transactions, accounts, batches: 1, completion);
    }

    /// <summary>Starts to read the accounts of some queries. They are as popular as the accounts of transactions.</summary>
    /// <returns>Whether it takes no time. If not, the completion fires when the accounts are read.</returns>
    public bool LookUpQueried(int accounts, int requests, IKernelEvent completion)
    {
        StoreModel model = shape.Model.OfAccounts();
        double transactions = accounts / model.ReadsPerTransaction;
        return Read(model, transactions, accounts * model.LookupShare(_held, transactions), requests, completion, triesCache: false);
    }

    private bool Read(StoreModel model, double transactions, double lookups, int batches, IKernelEvent completion, bool triesCache = true)
    {
        double reads = transactions * model.ReadsPerTransaction;
        (Reads, Lookups) = (Reads + reads, Lookups + lookups);
        double coldMisses = Math.Max(0, (shape.ColdCache?.Add(lookups) ?? 0) - (reads * (1 - model.HitRatio)));
        Hits += (reads * model.HitRatio) - coldMisses;
        _owed += (transactions * model.DiskReadsPerTransaction) + coldMisses;
        long blocks = (long)_owed;
        _owed -= blocks;
        Blocks += blocks;
        var cpu = new Duration((long)Math.Round((lookups * model.ReadCpuNs) + (blocks * model.MissCpuNs)));
        if (triesCache && wakes is not null && model.OffersCachedLookups && blocks == 0 && lookups <= StoreModel.CachedLookupsMax)
        {
            wakes.LookUpOnLoop(lookups, cpu);
            return true;
        }
        double threads = model.ReadThreads;
        // A slowed disk stretches the waits for blocks, but not the work on cores.
        double busyNs = Math.Round(((cpu.Nanoseconds * disk.SpeedOf(onDisk)) + (blocks * model.ReadLatencyNs)) / threads);
        double clockNs = disk.ClockOf(onDisk);
        _threadsFreeNs = Math.Max(_threadsFreeNs, clockNs) + busyNs;
        _busy += WorkMeter.Time(busyNs / disk.SpeedOf(onDisk));
        var lookup = new Lookup(completion, wakes?.Loop);
        if (blocks > 0 && (model.ReadLatencyNs > 0 || !disk.IsFree))
        {
            lookup.Parts++;
            var latency = new Duration((long)Math.Round(_threadsFreeNs - clockNs));
            disk.ReadBlocks(onDisk, blocks, (long)Math.Round(blocks * model.BlockBytesOnDisk), lookup, latency);
        }
        if (wakes is not null)
        {
            threads = Math.Min(StoreModel.LookupThreads((int)lookups, batches), threads);
            wakes.Charge(NodeCost.LookUpPerAccount, lookups);
            cpu += WorkMeter.Time(wakes.HandOver((long)threads));
        }
        if (cpu > Duration.Zero)
        {
            lookup.Parts++;
            cores.SubmitJob(node, cpu, (int)Math.Max(1, threads), lookup);
        }
        return lookup.Parts == 0;
    }

    /// <summary>The read of one group's accounts. Its end wakes the node's loop.</summary>
    private sealed class Lookup(IKernelEvent completion, NodeLoop? loop) : IKernelEvent
    {
        /// <summary>Parts in progress: the read from disk and the work on cores.</summary>
        public int Parts { get; set; }

        public void Fire(long argument)
        {
            if (--Parts > 0)
                return;
            loop?.Charge(0);
            completion.Fire(0);
        }
    }
}
