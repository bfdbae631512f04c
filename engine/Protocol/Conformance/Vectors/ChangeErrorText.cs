using Aurigraph.Consensus.Membership;
using Aurigraph.Units;

namespace Aurigraph.Conformance.Vectors;

/// <summary>Describes why a configuration change was refused.</summary>
internal static class ChangeErrorText
{
    /// <summary>Returns the description on one line.</summary>
    public static string Of(ChangeError fault) => fault switch
    {
        ChangeError.EarlierPending => "an earlier change has not taken effect yet",
        ChangeError.AlreadyJoint => "the configuration is joint: leave it first",
        ChangeError.NotJoint => "the configuration is not joint: there is nothing to leave",
        ChangeError.NoVotersYet => "nobody votes yet: there is nothing to be joint with",
        ChangeError.NoVotersLeft => "nobody would vote any more",
        ChangeError.SeveralVotersAtOnce => "several voters would change at once: enter a joint configuration",
        _ => throw new InvariantException($"There is no description of {fault}."),
    };
}
