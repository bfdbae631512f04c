using Aurigraph.Experiment;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the group <c>observers</c>.</summary>
internal static class ObserverKeys
{
    public static readonly Key<bool> IsTree = new("dissemination", new ChoiceShape<bool>(("direct", false), ("tree", true)),
        "`direct`: validators send the committed stream to every observer. `tree`: they send it to the first `fanOut` observers, " +
        "and each observer relays it to `fanOut` more.") { Default = "direct" };
    public static readonly Key<int> FanOut = new("fanOut", Quantities.Integer.Between(2, 1_000),
        "With `dissemination: tree`: most children of an observer.") { Default = $"{ObserverSettings.Tree.FanOut}" };
    public static readonly Key<Duration> MaxDelay = new("maxDelay", Quantities.Time,
        "Longest time that a validator collects entries for one message to an observer. A full message is sent at once: 256 KB " +
        "to 1 MB, depending on the windows of observers. Relays do not wait.")
    {
        DefaultNote = "5ms, or 100ms in a tree",
    };

    public static readonly GroupShape Group = new("the observers group", IsTree, FanOut, MaxDelay);

    /// <summary>The settings that a group describes; the defaults without a group.</summary>
    public static ObserverSettings Settings(KeyValues? group)
    {
        if (group is null)
            return ObserverSettings.Direct;
        ObserverSettings usual = group.Get(IsTree) ? ObserverSettings.Tree with { FanOut = group.Get(FanOut) } : ObserverSettings.Direct;
        return usual with { MaxDelay = group.GetOr(MaxDelay, usual.MaxDelay) };
    }
}
