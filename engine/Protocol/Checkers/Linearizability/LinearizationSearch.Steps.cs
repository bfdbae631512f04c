using System.Runtime.InteropServices;

namespace Aurigraph.Checkers.Linearizability;

internal sealed partial class LinearizationSearch<TState, TInput, TOutput>
{
    // One operation in the order, with the search state before it. Required is Nobody if the step takes a pending operation of a class.
    private readonly record struct Step(
        int Required, int Class, int Position, bool IsBorrowed, bool IsForced, int State, int Highest, int Answer);

    // Continues from where the last search ended.
    private SearchOutcome Search()
    {
        int after = Nobody;
        if (Limit is not null || (_left == 0 && _order.Count > 0 && !Retreat(out after)))
            return Limit is not null ? SearchOutcome.Exhausted : SearchOutcome.None;
        while (_left > 0)
        {
            if (Advance(after))
            {
                after = Nobody;
                continue;
            }
            if (Limit is not null)
                return SearchOutcome.Exhausted;
            if (!Retreat(out after))
                return SearchOutcome.None;
        }
        return SearchOutcome.Found;
    }

    // Appends the next candidate after the given one to the order. Candidates are numbered: first
    // the required operations, then the classes.
    private bool Advance(int after)
    {
        if (_found.Contains(_answer))
            return false;
        if (after == Nobody && TakeForced())
            return true;
        long firstReturn = Survey();
        foreach (int i in _candidates)
        {
            if (i > after && _urgent[_group[i]] == i && Try(i))
                return true;
            if (Limit is not null)
                return false;
        }
        for (int c = Math.Max(0, after - _end + 1); c < _optional.Length && Limit is null; c++)
        {
            if (IsAvailable(c, firstReturn) && !CanBeRequired(c) && TryClass(c, firstReturn))
                return true;
        }
        return false;
    }

    private bool IsAvailable(int number, long firstReturn) =>
        _isLenient ? _optional[number][0].Invoked < firstReturn : IsLeft(number, firstReturn);

    private bool IsLeft(int number, long firstReturn) =>
        _taken[number] < _optional[number].Length && _optional[number][_taken[number]].Invoked < firstReturn;

    // Lists the required operations that could come next, and for each group the one that returns first. Returns the
    // position of the first return among them all.
    private long Survey()
    {
        long firstReturn = long.MaxValue;
        _candidates.Clear();
        for (int i = _next[_end]; i != _end && _required[i].Invoked < firstReturn; i = _next[i])
        {
            firstReturn = Math.Min(firstReturn, _returned[i]);
            _candidates.Add(i);
            _urgent[_group[i]] = Nobody;
        }
        foreach (int i in _candidates)
        {
            int urgent = _urgent[_group[i]];
            if (urgent == Nobody || _returned[i] < _returned[urgent])
                _urgent[_group[i]] = i;
        }
        return firstReturn;
    }

    // Whether a required operation that could come next has the same request and the answer that the class would give now.
    private bool CanBeRequired(int number)
    {
        TInput input = _optional[number][0].Input;
        foreach (int i in _candidates)
        {
            if (i != _asked && EqualityComparer<TInput>.Default.Equals(_required[i].Input, input)
                && EqualityComparer<TOutput>.Default.Equals(_model.Apply(_states[_state], input).Answer, _required[i].Output))
                return true;
        }
        return false;
    }

    private bool TakeForced()
    {
        long firstReturn = long.MaxValue;
        TState state = _states[_state];
        for (int i = _next[_end]; i != _end && _required[i].Invoked < firstReturn; i = _next[i])
        {
            firstReturn = Math.Min(firstReturn, _returned[i]);
            if (i == _asked || !_isReadOnly[i] ||
                !EqualityComparer<TOutput>.Default.Equals(_model.Apply(state, _required[i].Input).Answer, _required[i].Output))
            {
                continue;
            }
            Take(i, _state, _answer, isForced: true);
            return true;
        }
        return false;
    }

    private bool Try(int required)
    {
        (TState next, TOutput answer) = _model.Apply(_states[_state], _required[required].Input);
        int answered = _answer;
        if (required == _asked)
        {
            answered = _answers.NumberOf(answer);
            if (_found.Contains(answered))
                return false;
        }
        else if (!EqualityComparer<TOutput>.Default.Equals(answer, _required[required].Output))
        {
            return false;
        }
        if (!_isReadOnly[required] && !IsReadPossible(next, _required[required].Input))
            return false;
        Take(required, _states.NumberOf(next), answered, isForced: false);
        return KeepIfNew();
    }

    // Whether the first read that is not in the order yet can still get its answer after a request that leads to a state.
    private bool IsReadPossible(TState next, TInput last)
    {
        int read = _firstRead[_next[_end]];
        bool isLeft = read != _end && _next[_previous[read]] == read;
        return !isLeft || _model.CanBecome(next, last, _required[read].Output!);
    }

    private bool TryClass(int number, long firstReturn)
    {
        TState state = _states[_state];
        (TState next, _) = _model.Apply(state, _optional[number][0].Input);
        if (IsSame(next, state) || !IsReadPossible(next, _optional[number][0].Input))
            return false;
        bool isBorrowed = !IsLeft(number, firstReturn);
        _borrowed += isBorrowed ? 1 : 0;
        _order.Push(new Step(Nobody, number, _taken[number], isBorrowed, false, _state, _highest, _answer));
        _taken[number]++;
        _state = _states.NumberOf(next);
        return KeepIfNew();
    }

    private void Take(int required, int state, int answer, bool isForced)
    {
        _order.Push(new Step(required, Nobody, Nobody, false, isForced, _state, _highest, _answer));
        _next[_previous[required]] = _next[required];
        _previous[_next[required]] = _previous[required];
        _left--;
        _highest = Math.Max(_highest, required);
        _state = state;
        _answer = answer;
    }

    // Undoes the last step that was a choice, and the forced steps after it.
    private bool Retreat(out int after)
    {
        while (_order.Count > 0)
        {
            Step step = Undo();
            after = step.Required != Nobody ? step.Required : _end + step.Class;
            if (!step.IsForced)
                return true;
        }
        after = Nobody;
        return false;
    }

    private Step Undo()
    {
        Step step = _order.Pop();
        if (step.Required == Nobody)
        {
            _taken[step.Class]--;
            _borrowed -= step.IsBorrowed ? 1 : 0;
        }
        else
        {
            _next[_previous[step.Required]] = step.Required;
            _previous[_next[step.Required]] = step.Required;
            _left++;
        }
        (_state, _highest, _answer) = (step.State, step.Highest, step.Answer);
        return step;
    }

    private bool KeepIfNew()
    {
        if (_visited.Add(Place(), Usage()))
        {
            Limit = _visited.Count > _budget.StatesMax ? SearchLimit.States
                : _visited.Bytes + _states.Bytes > _budget.BytesMax ? SearchLimit.Memory
                : null;
            if (Limit is null)
                return true;
        }
        Undo();
        return false;
    }

    // Encodes the state and the required operations in the order.
    private ReadOnlySpan<int> Place()
    {
        _place.Clear();
        _place.Add(_state);
        _place.Add(_answer);
        _place.Add(_highest);
        for (int i = _next[_end]; i < _highest; i = _next[i])
            _place.Add(i);
        return CollectionsMarshal.AsSpan(_place);
    }

    // Encodes the pending operations in the order.
    private ReadOnlySpan<int> Usage()
    {
        _usage.Clear();
        for (int c = 0; c < _taken.Length && !_isLenient; c++)
        {
            if (_taken[c] == 0)
                continue;
            _usage.Add(c);
            _usage.Add(_taken[c]);
        }
        return CollectionsMarshal.AsSpan(_usage);
    }

    private static bool IsSame(TState a, TState b) => EqualityComparer<TState>.Default.Equals(a, b);
}
