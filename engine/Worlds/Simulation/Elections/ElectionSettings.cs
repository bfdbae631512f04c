using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>
/// An election experiment: a leader crashes, and the surviving servers elect another. The defaults are those of Ongaro's thesis (2014),
/// section 9.3.
/// <para>The leader's last heartbeat reaches all survivors at time 0 and starts their timers. The crash time is uniform in [0,
/// <see cref="TimeoutMin"/> / 2], as if heartbeats were sent at that interval. The servers do nothing but hold elections.</para>
/// </summary>
public sealed record ElectionSettings
{
    /// <summary>The most members of a group.</summary>
    public const int ServersMax = 101;

    /// <summary>The most trials in one study.</summary>
    public const int TrialsMax = 1_000_000;

    /// <summary>The upper limit of all durations: one hour.</summary>
    public static Duration DurationMax => new(3_600_000_000_000);

    /// <summary>The lower limit of election timeouts.</summary>
    public static Duration TimeoutLimitMin => Duration.FromMicroseconds(1);

    /// <summary>The number of members, from 1 to <see cref="ServersMax"/>.</summary>
    public int Servers { get; init; } = 5;

    /// <summary>The number of members that are up, from a majority of <see cref="Servers"/> to all of them. If all are up, the old leader
    /// is one of them and has become a follower.</summary>
    public int Alive { get; init; } = 4;

    /// <summary>The shortest election timeout; at least <see cref="TimeoutLimitMin"/>.</summary>
    public Duration TimeoutMin { get; init; } = Duration.FromMilliseconds(150);

    /// <summary>The longest election timeout; above <see cref="TimeoutMin"/> and at most <see cref="DurationMax"/>. Each timeout is drawn
    /// uniformly from the range, both ends included.</summary>
    public Duration TimeoutMax { get; init; } = Duration.FromMilliseconds(300);

    /// <summary>The shortest one-way latency between two servers; not negative.</summary>
    public Duration OneWayMin { get; init; } = Duration.FromMicroseconds(1600);

    /// <summary>The longest one-way latency; from <see cref="OneWayMin"/> to <see cref="DurationMax"/>. The latency of each message is
    /// drawn uniformly, so messages can overtake each other.</summary>
    public Duration OneWayMax { get; init; } = Duration.FromMicroseconds(1600);

    /// <summary>The time until a new term or vote is durable, however many writes are in progress; from zero to <see cref="DurationMax"/>.
    /// Only then does a vote count, the candidate's own included, and restart the voter's timer.</summary>
    public Duration VoteDisk { get; init; } = Duration.FromMilliseconds(10);

    /// <summary>Whether the logs differ in length: survivor i, counted from 0, has i entries more than the shortest log. Only servers whose
    /// log is at least as long as those of a majority can then win: two of 4 survivors out of 5 servers.</summary>
    public bool UnequalLogs { get; init; }

    /// <summary>If true, there is no old leader: all timers start at time 0, and a trial ends when a server becomes leader. Otherwise the
    /// time runs from the crash until the last survivor has heard from the new leader.</summary>
    public bool FreshTimers { get; init; }

    /// <summary>Whether a server asks for pre-votes before an election (thesis, section 9.6). Servers that heard from the old leader less
    /// than <see cref="TimeoutMin"/> ago refuse them. Without pre-votes, servers consider every vote request, however recently they heard
    /// from a leader. This matches the experiment in the thesis: the study turns off the quorum check (thesis, section 6.2).</summary>
    public bool PreVote { get; init; }

    /// <summary>The number of trials, from 1 to <see cref="TrialsMax"/>. A longer study begins with the same trials as a shorter
    /// one.</summary>
    public int Trials { get; init; } = 1000;

    /// <summary>The seed of all random values.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>All invalid values; empty when the settings are valid.</summary>
    public IReadOnlyList<ElectionSettingError> Errors()
    {
        var errors = new List<ElectionSettingError>();
        AddCounts(errors);
        if (TimeoutMin < TimeoutLimitMin)
            errors.Add(new(nameof(TimeoutMin), $"the shortest timeout was {TimeoutMin}; at least {TimeoutLimitMin} was expected"));
        if (TimeoutMax <= TimeoutMin)
        {
            string wrong = TimeoutMax == TimeoutMin ? "empty" : "reversed";
            errors.Add(new(nameof(TimeoutMax), $"the timeout range {TimeoutMin}..{TimeoutMax} is {wrong}; " +
                "the longest must be above the shortest, because servers with equal timeouts would always split the votes"));
        }
        AddTime(errors, nameof(TimeoutMax), "the longest timeout", TimeoutMax);
        if (OneWayMin < Duration.Zero)
            errors.Add(new(nameof(OneWayMin), $"the shortest one-way latency was {OneWayMin}; at least zero was expected"));
        if (OneWayMax < OneWayMin)
        {
            errors.Add(new(nameof(OneWayMax),
                $"the latency range {OneWayMin}..{OneWayMax} is reversed; the longest must not be below the shortest"));
        }
        AddTime(errors, nameof(OneWayMax), "the longest one-way latency", OneWayMax);
        if (VoteDisk < Duration.Zero)
            errors.Add(new(nameof(VoteDisk), $"the time to write a vote was {VoteDisk}; at least zero was expected"));
        AddTime(errors, nameof(VoteDisk), "the time to write a vote", VoteDisk);
        return errors;
    }

    private void AddCounts(List<ElectionSettingError> errors)
    {
        int majority = (Servers / 2) + 1;
        if (Servers is < 1 or > ServersMax)
        {
            errors.Add(new(nameof(Servers), $"{Servers} servers were given; 1 to {ServersMax} were expected"));
        }
        else if (Alive > Servers)
        {
            errors.Add(new(nameof(Alive), $"{Alive} of {Servers} servers cannot be alive; {majority} to {Servers} were expected"));
        }
        else if (Alive < majority)
        {
            errors.Add(new(nameof(Alive),
                $"{Alive} of {Servers} servers cannot elect a leader, because that takes a majority; " +
                $"{majority} to {Servers} were expected"));
        }
        if (Trials is < 1 or > TrialsMax)
        {
            errors.Add(new(nameof(Trials),
                string.Create(CultureInfo.InvariantCulture, $"{Trials} trials were asked for; 1 to {TrialsMax} were expected")));
        }
    }

    private static void AddTime(List<ElectionSettingError> errors, string setting, string what, Duration time)
    {
        if (time > DurationMax)
            errors.Add(new(setting, $"{what} was {time}; at most {DurationMax} was expected"));
    }
}
