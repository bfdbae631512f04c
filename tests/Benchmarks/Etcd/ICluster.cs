namespace Aurigraph.Benchmarks.Etcd;

/// <summary>Three members of one implementation, each a process on loopback.</summary>
internal interface ICluster : IDisposable
{
    /// <summary>The processes, in the order of the members.</summary>
    IReadOnlyList<ServerProcess> Members { get; }

    /// <summary>Asks a member for its state; null if it does not answer or knows no leader.</summary>
    Task<MemberStatus?> StatusAsync(int member);

    /// <summary>Sends the load of one stage to a member. Fails unless all of it is acknowledged.</summary>
    /// <param name="leader">The member that leads.</param>
    /// <returns>The median finality after the warm-up of the stage, milliseconds.</returns>
    Task<double> LoadAsync(int leader);

    /// <summary>Gives the cluster a value for each of the <see cref="EtcdSettings.Keys"/>.</summary>
    /// <param name="leader">The member that leads.</param>
    Task FillAsync(int leader);

    /// <summary>Keeps <see cref="EtcdSettings.OpenBatches"/> batches of puts under way at a member for one stage. Fails unless all of them
    /// are acknowledged.</summary>
    /// <param name="leader">The member that leads.</param>
    /// <returns>The puts per second after the warm-up, and the number of all puts.</returns>
    Task<(double PerSecond, long All)> SaturateAsync(int leader);
}
