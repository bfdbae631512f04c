namespace Aurigraph.Checkers.Linearizability.Histories;

/// <summary>A history read from text, with the model that it is checked against. The position of an event is its number in the history,
/// from 1.</summary>
public abstract class RecordedHistory
{
    private readonly RecordedEvents _recorded;

    private protected RecordedHistory(string model, RecordedEvents recorded)
    {
        Model = model;
        _recorded = recorded;
    }

    /// <summary>The name of the model, for example <c>register</c>.</summary>
    public string Model { get; }

    /// <summary>The operations, in order of invocation.</summary>
    public abstract IReadOnlyList<Operation> Operations { get; }

    /// <summary>A value that was read, although nobody wrote it: perhaps an object held it at first. Null if there is none, or if the
    /// user said what objects hold at first.</summary>
    public string? UnwrittenValue { get; internal init; }

    /// <summary>The place of an event.</summary>
    public TextPlace PlaceOf(long position) => _recorded.Source.PlaceOf(_recorded.Events[(int)position - 1].Start);

    /// <summary>Names the place of an event: its line, and its column if another event starts in the same line.</summary>
    public string NameOf(long position)
    {
        TextPlace place = PlaceOf(position);
        bool isAlone = (position == 1 || PlaceOf(position - 1).Line < place.Line)
            && (position == _recorded.Events.Count || PlaceOf(position + 1).Line > place.Line);
        return isAlone ? $"line {place.Line}" : $"{place}";
    }

    /// <summary>The text of an event on one line.</summary>
    public string TextOf(long position)
    {
        HistoryEvent one = _recorded.Events[(int)position - 1];
        return _recorded.Source.Between(one.Start, one.End);
    }

    /// <summary>Checks whether the history is linearizable.</summary>
    public abstract LinearizabilityResult Check(SearchBudget budget);
}
