using Aurigraph.Experiment;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Load.Operations;

/// <summary>The clients of the key-value store, and their connections to the validators. A message takes the client latency each way and is
/// never lost: network partitions do not affect clients.</summary>
internal sealed class OperationLoad : IClientPort
{
    private readonly Duration _latency;
    private readonly VirtualTime _end;
    private readonly IOperationTarget[] _targets;
    private readonly OperationClient[] _clients;

    /// <summary>Starts the clients.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="settings">The number of clients and their operations.</param>
    /// <param name="latency">Latency between client and validator, each way.</param>
    /// <param name="end">No operation begins after this time.</param>
    /// <param name="targets">The validators.</param>
    /// <param name="draws">The source of random operations.</param>
    public OperationLoad(
        Kernel kernel,
        ClientOperations settings,
        Duration latency,
        VirtualTime end,
        IEnumerable<IOperationTarget> targets,
        SeededGenerator draws)
    {
        Kernel = kernel;
        Settings = settings;
        _latency = latency;
        _end = end;
        _targets = [.. targets];
        Mix = settings.Model == OperationModel.Register ? new RegisterMix() : new KeyValueMix(settings.Keys);
        History = new OperationHistory(Mix);
        _clients =
        [
            .. Enumerable.Range(0, settings.Clients).Select(i => new OperationClient(i, this, settings, draws.Derive("client", i))),
        ];
    }

    /// <summary>Provides time and events.</summary>
    public Kernel Kernel { get; }

    /// <summary>The factor of a scale model, which stretches the pauses of clients; at least 1.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>The number of clients and their operations.</summary>
    public ClientOperations Settings { get; }

    /// <summary>Generates the operations.</summary>
    public IOperationMix Mix { get; }

    /// <summary>The history of all operations.</summary>
    public OperationHistory History { get; }

    /// <summary>The number of validators.</summary>
    public int Targets => _targets.Length;

    /// <summary>Whether the load has ended, so that no more operations begin.</summary>
    public bool IsOver => Kernel.Now >= _end;

    /// <summary>Whether no operation is in progress.</summary>
    public bool IsQuiet => _clients.All(c => !c.IsWaiting);

    /// <summary>The index of a validator among the targets.</summary>
    public int IndexOf(NodeId validator) => Array.FindIndex(_targets, t => t.Id == validator);

    /// <summary>Sends a request to a validator, given by its index.</summary>
    public void Send(int target, OperationRequest request) => Kernel.PostAfter(_latency, new Arrival(_targets[target], request));

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer) => Kernel.PostAfter(_latency, new Return(_clients[answer.Request.Operation.Client], answer));

    private sealed class Arrival(IOperationTarget target, OperationRequest request) : IKernelEvent
    {
        public void Fire(long argument) => target.Operate(request);
    }

    private sealed class Return(OperationClient client, OperationAnswer answer) : IKernelEvent
    {
        public void Fire(long argument) => client.OnAnswer(answer);
    }
}
