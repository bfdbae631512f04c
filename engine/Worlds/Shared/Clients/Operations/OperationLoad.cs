using Aurigraph.Experiment;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>The clients of the key-value store, and their connections to the validators. They run in both worlds. Network partitions
/// do not affect them. Pure, and not thread-safe.</summary>
public sealed class OperationLoad : IClientPort
{
    private readonly Duration _latency;
    private readonly VirtualTime _end;
    private readonly IOperationTarget[] _targets;
    private readonly OperationClient[] _clients;

    /// <summary>Starts the clients.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="settings">The number of clients and their operations.</param>
    /// <param name="latency">The latency to add in each direction; zero where the connections have it.</param>
    /// <param name="end">No operation begins after this time.</param>
    /// <param name="targets">The validators.</param>
    /// <param name="draws">The source of random operations.</param>
    public OperationLoad(
        IClientClock time,
        Experiment.ClientOperations settings,
        Duration latency,
        VirtualTime end,
        IEnumerable<IOperationTarget> targets,
        SeededGenerator draws)
    {
        Time = time;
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

    /// <summary>Provides time.</summary>
    internal IClientClock Time { get; }

    /// <summary>The factor of a scale model, which stretches the pauses of clients; at least 1.</summary>
    public double Slowdown { get; init; } = 1;

    /// <summary>The number of clients and their operations.</summary>
    public Experiment.ClientOperations Settings { get; }

    /// <summary>Generates the operations.</summary>
    internal IOperationMix Mix { get; }

    /// <summary>The history of all operations.</summary>
    internal OperationHistory History { get; }

    /// <summary>The number of validators.</summary>
    internal int Targets => _targets.Length;

    /// <summary>Whether the load has ended, so that no more operations begin.</summary>
    internal bool IsOver => Time.Now >= _end;

    /// <summary>Whether no operation is in progress.</summary>
    public bool IsQuiet => _clients.All(c => !c.IsWaiting);

    /// <summary>The number of answers that nodes have given so far.</summary>
    public long Answers { get; private set; }

    /// <summary>The index of a validator among the targets.</summary>
    internal int IndexOf(NodeId validator) => Array.FindIndex(_targets, t => t.Id == validator);

    /// <summary>Sends a request to a validator, given by its index.</summary>
    internal void Send(int target, OperationRequest request) => Time.After(_latency, () => _targets[target].Operate(request));

    /// <inheritdoc/>
    public void Answer(OperationAnswer answer)
    {
        Answers++;
        Time.After(_latency, () => _clients[answer.Request.Operation.Client].OnAnswer(answer));
    }
}
