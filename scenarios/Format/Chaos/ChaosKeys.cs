using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Chaos;

/// <summary>Keys of <c>chaos</c>.</summary>
internal static class ChaosKeys
{
    /// <summary>A restart has an effect only after a crash, and changes of members need a plan.</summary>
    private static readonly string[] NeverDrawn = ["restart", "join", "leave"];

    /// <summary>Kinds of faults that can be drawn.</summary>
    public static readonly IReadOnlyList<string> DrawnKinds = [.. FaultKeys.Names.Except(NeverDrawn)];

    public static readonly Key<Duration> Every = new("every", Quantities.Time.Positive(),
        "Mean time from one fault to the next. The times are drawn from an exponential distribution.") { Default = "2s" };
    public static readonly Key<Duration> Longest = new("longest", Quantities.Time.Positive(),
        "Longest time that a fault lasts. Short faults are more frequent.") { Default = "1s" };
    public static readonly Key<IReadOnlyList<ListItem<string>>> Kinds = new("kinds",
        new ListShape<string>(new ChoiceShape<string>([.. DrawnKinds.Select(k => (k, k))]), 1, 100),
        "Kinds of faults to draw from. A kind that is listed twice is drawn twice as often.") { DefaultNote = "all of them" };
    public static readonly Key<Duration> From = new("from", Quantities.Time, "The first fault fires at or after this time.")
        { DefaultNote = "the end of the warm-up" };
    public static readonly Key<Duration> Until = new("until", Quantities.Time.Positive(),
        "All faults have ended by this time, apart from crashes without a restart.") { DefaultNote = "the end of the load" };
    public static readonly Key<bool> Beyond = new("beyond", new SwitchShape(),
        "Whether faults may exceed what the protocol promises to survive. If not, a quorum of validators always stays undisturbed, " +
        "and enough validators keep their data that no acknowledged transaction can be lost.") { Default = "false" };

    public static readonly GroupShape Group = new("the chaos group", Every, Longest, Kinds, From, Until, Beyond);
}
