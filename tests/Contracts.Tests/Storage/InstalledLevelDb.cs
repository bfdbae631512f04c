using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>The library of LevelDB, as something that a test requires.</summary>
internal static class InstalledLevelDb
{
    public static string? Obstacle =>
        LevelDbLibrary.IsPresent ? null : "The library of LevelDB is not on this machine (Debian: apt-get install libleveldb1d).";
}
