using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>The load driver on a host that it shares with nodes. It competes for the cores as a container does, with one thread. Its
/// submissions are late only by their own cost, so a driver that is late for lack of a core is not modelled.
/// <para>Requests in a public protocol cost it about as much as the node. They have a thread for each core, and wait for
/// them.</para></summary>
internal sealed class SimulatedDriver : IKernelEvent
{
    private const long Tick = 0;
    private const long Done = 1;

    /// <summary>How often a live run looks at its nodes.</summary>
    private static readonly Duration Period = Duration.FromMilliseconds(50);

    private readonly Kernel _kernel;
    private readonly CorePool _cores;
    private readonly WorkMeter _meter;
    private readonly JobThreads _requests;
    private readonly Duration _quantum;
    private readonly Warmth _warmth = new();
    private double _owed;
    private bool _isWorking;

    /// <summary>Starts the driver.</summary>
    public SimulatedDriver(Kernel kernel, HostCores host, CostTable costs, int threads = 1)
    {
        (_kernel, _meter, _quantum) = (kernel, new WorkMeter(costs.Node), costs.Quantum);
        _cores = new CorePool(kernel, new CorePoolSettings { Cores = threads, Quantum = costs.Quantum, ProcessOfNode = [0] }, host);
        _requests = new JobThreads(_cores, threads);
        kernel.PostAfter(Period, this, Tick);
    }

    /// <summary>The work so far.</summary>
    public WorkCounts Read() => _meter.Read(_cores.BusyTime());

    /// <summary>The driver submits transactions.</summary>
    public void OnSubmitted(int transactions) =>
        Charge(_meter.Cost(NodeCost.DriverPerSubmission, 1) + _meter.Cost(NodeCost.DriverPerTransaction, transactions));

    /// <summary>The driver makes the requests for some transactions. The completion fires when it has.</summary>
    public void Send(ClientTraffic traffic, int transactions, double wakeUps, IKernelEvent completion)
    {
        double cost = traffic.DrivingNs(transactions, (of, amount) => _meter.Cost(of, amount))
            + _meter.Cost(NodeCost.DriverWakeUp, wakeUps * _warmth.Run(_kernel.Now));
        Duration time = WorkMeter.Time(Math.Max(1, cost));
        if (traffic.Polls)
            _requests.Submit(0, time, parallelism: 1, completion, 0);
        else
            _requests.SubmitOfStream(0, time, _quantum, completion);
    }

    /// <summary>The driver makes the requests for some queries, and reads the answers. The completion fires when it has.</summary>
    public void Ask(QueryTraffic traffic, int queries, double wakeUps, IKernelEvent completion)
    {
        double cost = traffic.DrivingNs(queries, (of, amount) => _meter.Cost(of, amount))
            + _meter.Cost(NodeCost.DriverWakeUp, wakeUps * _warmth.Run(_kernel.Now));
        _requests.SubmitOfStream(0, WorkMeter.Time(Math.Max(1, cost)), _quantum, completion);
    }

    /// <summary>A node has closed a batch, whose answer the driver will read.</summary>
    public void OnBatch() => Charge(_meter.Cost(NodeCost.DriverPerBatch, 1));

    /// <summary>A period has passed, or work is done.</summary>
    public void Fire(long argument)
    {
        if (argument == Tick)
            _kernel.PostAfter(Period, this, Tick);
        else
            _isWorking = false;
        Charge(argument == Tick ? _meter.Cost(NodeCost.DriverIdle, Period.Seconds) : 0);
    }

    private void Charge(double nanoseconds)
    {
        _owed += nanoseconds;
        if (_isWorking || _owed < 1)
            return;
        _isWorking = true;
        _cores.Submit(CoreClass.Handler, 0, WorkMeter.Time(_owed), this, Done);
        _owed = 0;
    }
}
