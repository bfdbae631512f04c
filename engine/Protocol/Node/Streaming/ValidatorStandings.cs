using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>What a subscriber knows of the validators that it does not follow: what they last answered, and whether they have kept up for
/// long enough to return to. That time grows for a validator that fails the node again soon after a return. Pure.</summary>
/// <param name="slowdown">The factor of a scale model.</param>
internal sealed class ValidatorStandings(double slowdown)
{
    private const long ProbationGrowth = 4;

    private readonly Duration _probation = Duration.FromMilliseconds(1750) * slowdown;
    private readonly Duration _probationAfterLag = Duration.FromMilliseconds(3750) * slowdown;
    private readonly Duration _probationMax = Duration.FromSeconds(300) * slowdown;
    private readonly Duration _relapseWithin = Duration.FromSeconds(60) * slowdown;

    // A node asks once a second.
    private readonly Duration _answerLasts = Duration.FromMilliseconds(1500) * slowdown;
    private readonly Dictionary<NodeId, Standing> _standings = [];

    /// <summary>Notes that a validator was asked for its index.</summary>
    public void OnAsked(NodeId validator) => Of(validator).IsAsked = true;

    /// <summary>Whether a validator has yet to answer its last question.</summary>
    public bool IsAsked(NodeId validator) => Of(validator).IsAsked;

    /// <summary>Takes in the index of a validator. Returns whether it was asked for.</summary>
    /// <param name="validator">The validator.</param>
    /// <param name="applied">Its applied index.</param>
    /// <param name="expected">The index that it must have to count as keeping up.</param>
    /// <param name="now">The time.</param>
    public bool OnAnswer(NodeId validator, LogIndex applied, LogIndex expected, VirtualTime now)
    {
        Standing standing = Of(validator);
        if (!standing.IsAsked)
            return false;
        VirtualTime? unbrokenSince = IsFresh(standing, now) ? standing.KeepsUpSince : null;
        standing.KeepsUpSince = applied >= expected ? unbrokenSince ?? now : null;
        (standing.IsAsked, standing.Applied, standing.AnsweredAt) = (false, applied, now);
        return true;
    }

    /// <summary>Whether a validator has just answered that it has an entry.</summary>
    public bool Has(NodeId validator, LogIndex index, VirtualTime now) => IsFresh(Of(validator), now) && Of(validator).Applied >= index;

    /// <summary>Whether a validator has kept up for the whole of its probation.</summary>
    public bool IsProven(NodeId validator, VirtualTime now)
    {
        Standing standing = Of(validator);
        return IsFresh(standing, now) && standing is { KeepsUpSince: { } since, AnsweredAt: { } last }
            && last - since >= standing.Probation;
    }

    /// <summary>The node returns to a validator.</summary>
    public void OnReturned(NodeId validator, VirtualTime now) => Of(validator).ReturnedAt = now;

    /// <summary>The node leaves a validator that lags, or that has failed it in another way.</summary>
    public void OnLeft(NodeId validator, bool lags, VirtualTime now)
    {
        Standing standing = Of(validator);
        if (standing.ReturnedAt is not { } returnedAt)
            standing.Probation = Duration.Max(standing.Probation, lags ? _probationAfterLag : _probation);
        else if (now - returnedAt < _relapseWithin)
            standing.Probation = Duration.Min(standing.Probation * ProbationGrowth, _probationMax);
        else
            standing.Probation = lags ? _probationAfterLag : _probation;
        (standing.AnsweredAt, standing.ReturnedAt) = (null, null);
        // The others were measured against the node's progress with this validator, which may have been easy to match.
        foreach (Standing other in _standings.Values)
            other.KeepsUpSince = null;
    }

    private bool IsFresh(Standing standing, VirtualTime now) => standing.AnsweredAt is { } at && now - at < _answerLasts;

    private Standing Of(NodeId validator) => _standings.TryGetValue(validator, out Standing? known) ? known
        : _standings[validator] = new Standing { Probation = _probation };

    private sealed class Standing
    {
        public bool IsAsked { get; set; }

        public LogIndex Applied { get; set; }

        public VirtualTime? AnsweredAt { get; set; }

        public VirtualTime? KeepsUpSince { get; set; }

        public VirtualTime? ReturnedAt { get; set; }

        public Duration Probation { get; set; }
    }
}
