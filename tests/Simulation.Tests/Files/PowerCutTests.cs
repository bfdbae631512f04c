using Aurigraph.Simulation.Files;

namespace Aurigraph.Simulation.Tests.Files;

public sealed class PowerCutTests
{
    [Fact]
    public void Each_sector_that_was_not_synced_is_old_or_new() => Assert.Equal(["1 1", "1 2", "2 1", "2 2"], Outcomes((file, _) =>
    {
        file.Write(Sectors(2), 0);
        return () => SectorsOf(file);
    }));

    [Fact]
    public void What_was_synced_stays() => Assert.Equal(["2 2"], Outcomes((file, _) =>
    {
        file.Write(Sectors(2), 0);
        file.Sync();
        return () => SectorsOf(file);
    }));

    [Fact]
    public void A_second_sync_does_not_write_what_a_failed_one_gave_up() => Assert.Equal(["1 1", "2 2"], Outcomes((file, draws) =>
    {
        file.Write(Sectors(2), 0);
        file.FailSync(draws);
        file.Sync();
        Assert.Equal("2 2", SectorsOf(file));
        return () => SectorsOf(file);
    }));

    [Fact]
    public void Writing_a_page_again_makes_the_next_sync_write_it() => Assert.Equal(["3 2"], Outcomes((file, draws) =>
    {
        file.Write(Sectors(2), 0);
        file.FailSync(draws);
        file.Write([3], 0);
        file.Sync();
        return () => SectorsOf(file);
    }));

    [Fact]
    public void A_length_that_was_not_synced_is_old_or_new() => Assert.Equal(["1024", "5000"], Outcomes((file, _) =>
    {
        file.SetLength(5_000);
        return () => $"{file.Length}";
    }));

    [Fact]
    public void Any_subset_of_the_changes_of_a_folder_survives_and_a_file_keeps_one_name()
    {
        IEnumerable<string> outcomes = Enumerable.Range(1, 200).Select(seed =>
        {
            var folder = new MemoryFolder();
            folder.Add("a", new MemoryFile());
            folder.Sync();
            folder.Rename("a", "b");
            folder.Rename("b", "c");
            folder.Add("d", new MemoryFile());
            folder.CutPower(new PowerCut(new SeededGenerator((ulong)seed)));
            return string.Concat(folder.Entries.Keys);
        });

        Assert.Equal(["a", "ad", "b", "bd", "c", "cd"], outcomes.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void A_fork_has_the_same_pending_sectors_and_its_power_cut_leaves_the_original_alone()
    {
        var file = new MemoryFile();
        file.Write(Sectors(1), 0);
        file.Sync();
        file.Write(Sectors(2), 0);

        IEnumerable<string> outcomes = Enumerable.Range(1, 200).Select(seed =>
        {
            MemoryFile fork = file.Fork();
            fork.CutPower(new PowerCut(new SeededGenerator((ulong)seed)));
            string found = SectorsOf(fork);
            fork.Write(Sectors(3), 0);
            return found;
        });

        Assert.Equal(["1 1", "1 2", "2 1", "2 2"], outcomes.Distinct().Order(StringComparer.Ordinal));
        Assert.Equal("2 2", SectorsOf(file));
    }

    private static byte[] Sectors(byte value) => [.. Enumerable.Repeat(value, 1_024)];

    private static string SectorsOf(MemoryFile file)
    {
        byte[] bytes = new byte[1_024];
        file.Read(bytes, 0);
        return $"{bytes[0]} {bytes[512]}";
    }

    /// <summary>All that a power cut may leave of a durable file of ones, after some calls.</summary>
    private static IEnumerable<string> Outcomes(Func<MemoryFile, SeededGenerator, Func<string>> calls) =>
        Enumerable.Range(1, 200).Select(seed =>
    {
        (MemoryFile file, SeededGenerator draws) = (new(), new((ulong)seed));
        file.Write(Sectors(1), 0);
        file.Sync();
        Func<string> look = calls(file, draws);
        file.CutPower(new PowerCut(draws));
        return look();
    }).Distinct().Order(StringComparer.Ordinal);
}
