using Aurigraph.Node.Operations;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Operations;

/// <summary>
/// A client of the key-value store. It runs one operation at a time and pauses in between. Reads go to the validators in turn, writes to
/// the validator that the client believes to be the leader.
/// After a refusal, or without an answer for a while, the client sends the request again with the same operation number, so that it takes
/// effect only once. After its timeout it gives up. A read has then failed, and so has a write that was refused every time. The outcome of
/// any other write is unknown; the client then continues as a new process, because the old one never returns.
/// </summary>
internal sealed class OperationClient
{
    /// <summary>A client without an answer sends a request again after this fraction of its timeout: 1 / 4.</summary>
    private const int AttemptsInTimeout = 4;

    /// <summary>The pause between a refusal and the next request.</summary>
    private static readonly Duration PauseAfterRefusal = Duration.FromMilliseconds(5);

    private readonly int _id;
    private readonly OperationLoad _load;
    private readonly Experiment.ClientOperations _settings;
    private readonly SeededGenerator _draws;
    private long _process;
    private long _number;
    private long _attempt;
    private int _unanswered;
    private int _turn;
    private int _leader;
    private int _target;
    private VirtualTime _givesUpAt;
    private StoreOperation? _pending;

    public OperationClient(int id, OperationLoad load, Experiment.ClientOperations settings, SeededGenerator draws)
    {
        _id = id;
        _load = load;
        _settings = settings;
        _draws = draws;
        _process = id;
        _turn = id;
        Think();
    }

    /// <summary>Whether an operation is in progress.</summary>
    public bool IsWaiting => _pending is not null;

    /// <summary>Handles an answer. Answers to earlier operations are ignored.</summary>
    public void OnAnswer(OperationAnswer answer)
    {
        if (_pending is not { } operation || answer.Request.Operation.Number != _number)
            return;
        if (answer.Kind == AnswerKind.Done)
        {
            if (operation.Kind != StoreOperationKind.Read)
                _leader = _load.IndexOf(answer.From);
            _load.Mix.Learn(operation, answer.Result);
            _load.History.Return(_process, answer);
            End();
            return;
        }
        if (answer.Kind != AnswerKind.LeadershipLost)
            _unanswered--;
        if (answer.Request.Attempt != _attempt)
            return;
        if (operation.Kind != StoreOperationKind.Read && !answer.LeaderHint.IsNone)
            _target = _leader = _load.IndexOf(answer.LeaderHint);
        else
            Turn();
        // Shortly before the timeout, another request would get no answer in time and would only make the outcome unknown.
        Duration pause = PauseAfterRefusal * _load.Slowdown;
        if (_load.Time.Now + pause + pause < _givesUpAt)
            AskAgainAfter(pause, turns: false);
    }

    private void Begin()
    {
        if (_load.IsOver)
            return;
        _pending = _load.Mix.Draw(_id, ++_number, _draws);
        _unanswered = 0;
        _target = _pending.Kind == StoreOperationKind.Read ? ++_turn % _load.Targets : _leader;
        _load.History.Invoke(_process, _pending);
        _givesUpAt = _load.Time.Now + _settings.Timeout;
        long number = _number;
        _load.Time.After(_settings.Timeout, () => GiveUp(number));
        Ask();
    }

    private void Ask()
    {
        _attempt++;
        _unanswered++;
        _load.Send(_target, new OperationRequest(_pending!, _attempt));
        AskAgainAfter(_settings.Timeout / AttemptsInTimeout, turns: true);
    }

    /// <summary>Repeats the current request later, unless it has ended or was repeated meanwhile.</summary>
    private void AskAgainAfter(Duration delay, bool turns)
    {
        long attempt = _attempt;
        _load.Time.After(delay, () =>
        {
            if (!IsWaiting || attempt != _attempt)
                return;
            if (turns)
                Turn();
            Ask();
        });
    }

    private void Turn()
    {
        _target = (_target + 1) % _load.Targets;
        if (_pending!.Kind != StoreOperationKind.Read)
            _leader = _target;
    }

    private void GiveUp(long number)
    {
        if (_pending is not { } operation || number != _number)
            return;
        if (operation.Kind == StoreOperationKind.Read)
        {
            _load.History.Fail(_process, operation, "timed-out");
        }
        else if (_unanswered == 0)
        {
            _load.History.Fail(_process, operation, "refused");
        }
        else
        {
            _load.History.GiveUp(_process, operation, "timed-out");
            _process += _settings.Clients;
        }
        End();
    }

    private void End()
    {
        _pending = null;
        Think();
    }

    private void Think() => _load.Time.After(new Duration((long)(_settings.Think.Nanoseconds * _draws.NextStandardExponential())), Begin);
}
