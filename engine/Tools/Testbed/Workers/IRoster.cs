namespace Aurigraph.Testbed.Workers;

/// <summary>What a coordinator does with its workers. The <see cref="CoordinatorActor"/> calls it, so no method may wait.</summary>
internal interface IRoster
{
    /// <summary>The workers that it takes.</summary>
    MemberRole Role { get; }

    /// <summary>Decides on a worker of this role and build. It is asked with each hello, until the worker is enlisted.</summary>
    Admission Judge(Applicant worker);

    /// <summary>Learns that a worker was refused, for its build or by <see cref="Judge"/>.</summary>
    void NoteRefusal(Applicant worker, string reason);

    /// <summary>Takes a worker on, and listens to its link.</summary>
    void Enlist(Applicant worker, MemberLink link);

    /// <summary>Learns that an enlisted worker is gone. Its link has ended.</summary>
    void Dismiss(Applicant worker, Departure departure);
}

/// <summary>A worker, as its hello describes it.</summary>
/// <param name="Name">Its name and address. No other member has the same.</param>
/// <param name="From">Its IP address.</param>
/// <param name="Slots">How many jobs it takes at a time.</param>
/// <param name="Host">The host that it stands for; null if it offers to run jobs.</param>
internal sealed record Applicant(string Name, string From, int Slots, string? Host)
{
    /// <summary>What it offers.</summary>
    public MemberRole Role => Host is null ? MemberRole.Jobs : MemberRole.Host;
}

/// <summary>Whether a worker may join.</summary>
/// <param name="IsDeferred">Whether it gets no answer for now.</param>
/// <param name="Refusal">Why it may not, with the remedy; null if it is not refused.</param>
internal sealed record Admission(bool IsDeferred, string? Refusal)
{
    public static Admission Granted { get; } = new(IsDeferred: false, null);

    public static Admission Deferred { get; } = new(IsDeferred: true, null);

    public static Admission Refused(string reason) => new(IsDeferred: false, reason);
}

/// <summary>Why a worker is gone.</summary>
internal enum Departure
{
    /// <summary>It died or was cut off.</summary>
    Lost,

    /// <summary>It said goodbye.</summary>
    Left,

    /// <summary>The coordinator has finished.</summary>
    Released,
}
