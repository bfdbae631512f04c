using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>Reads the accounts that a batch names, before the batch is applied. Reading starts as soon as the ledger knows of a batch, one
/// batch after the other. The store's threads share the accounts of a batch; each thread uses a core and then waits for its block. The
/// number of blocks that the cache lacks is the model's expected value, not a random draw, because a batch names hundreds of accounts.
/// Fractions of a block carry over to the next batch.</summary>
/// <param name="kernel">Provides time and events.</param>
/// <param name="disk">The disk that holds the blocks.</param>
/// <param name="cores">The cores that the threads run on.</param>
/// <param name="node">Index of the node within the container, from 0.</param>
/// <param name="onDisk">Index of the node among those that share the disk, from 0.</param>
/// <param name="shape">Provides the costs of reads.</param>
/// <param name="wakes">The node's threads, which pay for waking those of the store; null if that is free.</param>
internal sealed class StateReader(
    Kernel kernel, VirtualDisk disk, ICorePool cores, int node, int onDisk, StoreShape shape, NodeThreads? wakes = null)
{
    private readonly Queue<Lookup> _begun = new();
    private LogIndex _last;
    private double _owed;

    /// <summary>Transactions applied since the last durable checkpoint began. The node holds their accounts.</summary>
    private double _held;

    /// <summary>When the threads have read all that was begun, by the disk's clock for this node.</summary>
    private double _threadsFreeNs;

    /// <summary>Whether transactions need accounts from the store at all.</summary>
    public bool ReadsAccounts { get; } = shape.Model.ReadsPerTransaction > 0;

    /// <summary>Accounts read so far.</summary>
    public double Reads { get; private set; }

    /// <summary>The part of <see cref="Reads"/> that the store was asked for.</summary>
    public double Lookups { get; private set; }

    /// <summary>Accounts read so far without reading an account block from disk.</summary>
    public double Hits { get; private set; }

    /// <summary>Blocks read so far.</summary>
    public double Blocks { get; private set; }

    /// <summary>Starts to read the accounts of a batch, unless that has already begun.</summary>
    /// <param name="entry">The batch's log entry. Entries must come in order.</param>
    /// <param name="transactions">The number of transactions in the batch.</param>
    public void Begin(LogIndex entry, long transactions)
    {
        if (!ReadsAccounts || entry <= _last)
            return;
        _last = entry;
        _begun.Enqueue(LookUp(entry, transactions));
    }

    /// <summary>Takes the read of the batch that is applied next. Returns null if its accounts have been read.</summary>
    public Lookup? TakeUnfinished(LogIndex entry, long transactions)
    {
        Begin(entry, transactions);
        _held += transactions;
        while (_begun.TryPeek(out Lookup? lookup) && lookup.Entry <= entry)
        {
            _begun.Dequeue();
            if (lookup.Entry == entry && lookup.Parts > 0)
                return lookup;
        }
        return null;
    }

    /// <summary>A checkpoint with the changes of so many transactions is durable, so the node drops their accounts.</summary>
    public void Release(double transactions) => _held = Math.Max(0, _held - transactions);

    /// <summary>Forgets all reads, because the node restarted or its state was replaced.</summary>
    public void Forget()
    {
        _begun.Clear();
        _last = LogIndex.Zero;
        (_threadsFreeNs, _held) = (0, 0);
    }

    private Lookup LookUp(LogIndex entry, long transactions)
    {
        StoreModel model = shape.Model;
        shape.Applied(transactions);
        double reads = transactions * model.ReadsPerTransaction;
        double lookups = reads * model.LookupShare(_held, transactions);
        (Reads, Lookups) = (Reads + reads, Lookups + lookups);
        Hits += reads * model.HitRatio;
        _owed += transactions * model.DiskReadsPerTransaction;
        long blocks = (long)_owed;
        _owed -= blocks;
        Blocks += blocks;
        var cpu = new Duration((long)Math.Round((lookups * model.ReadCpuNs) + (blocks * model.MissCpuNs)));
        double threads = model.ReadAhead * model.Parallelism;
        // A slowed disk stretches the waits for blocks, but not the work on cores.
        double busyNs = Math.Round(((cpu.Nanoseconds * disk.SpeedOf(onDisk)) + (blocks * model.ReadLatencyNs)) / threads);
        double clockNs = disk.ClockOf(onDisk);
        _threadsFreeNs = Math.Max(_threadsFreeNs, clockNs) + busyNs;
        var lookup = new Lookup(entry, kernel.Now + disk.TimeUntil(onDisk, _threadsFreeNs));
        if (blocks > 0 && (model.ReadLatencyNs > 0 || !disk.IsFree))
        {
            lookup.Parts++;
            var latency = new Duration((long)Math.Round(_threadsFreeNs - clockNs));
            disk.ReadBlocks(onDisk, blocks, (long)Math.Round(blocks * model.BlockBytesOnDisk), lookup, latency);
        }
        if (wakes is not null)
        {
            threads = Math.Clamp(Math.Floor(lookups / StoreModel.LookupsPerThread), 1, threads);
            wakes.Charge(NodeCost.LookUpPerAccount, lookups);
            cpu += WorkMeter.Time(wakes.HandOver((long)threads));
        }
        if (cpu > Duration.Zero)
        {
            lookup.Parts++;
            cores.SubmitJob(node, cpu, (int)Math.Max(1, threads), lookup);
        }
        return lookup;
    }

    /// <summary>The read of one batch's accounts.</summary>
    internal sealed class Lookup(LogIndex entry, VirtualTime due) : IKernelEvent
    {
        private IKernelEvent? _waiting;

        public LogIndex Entry { get; } = entry;

        /// <summary>Parts in progress: the read from disk and the work on cores.</summary>
        public int Parts { get; set; }

        /// <summary>Sets the event to fire at the end. Returns how long the store's threads still need without queueing.</summary>
        public Duration Await(IKernelEvent completion, VirtualTime now)
        {
            _waiting = completion;
            return Duration.Max(Duration.Zero, due - now);
        }

        public void Fire(long argument)
        {
            Parts--;
            if (Parts == 0)
                _waiting?.Fire(0);
        }
    }
}
