using Aurigraph.Live.Journal;
using Aurigraph.Node.Events;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Tests;

public sealed class MappedJournalTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("journal-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Records_can_be_read_while_the_journal_is_open_and_afterwards()
    {
        using var tail = new JournalTail(_folder);
        var journal = new MappedJournal(_folder);
        journal.Add(Record(1));
        Assert.Equal([1], tail.Read().Select(Number));
        journal.Add(Record(2));
        journal.Add(Record(3));
        Assert.Equal([2, 3], tail.Read().Select(Number));
        journal.Dispose();
        Assert.Equal([1, 2, 3], MappedJournal.Read(_folder).Select(Number));
    }

    [Fact]
    public void A_journal_that_was_never_closed_is_read_to_its_last_record()
    {
        var journal = new MappedJournal(_folder); // Not disposed before it is read, as after a kill.
        journal.Add(Record(7));
        Assert.Equal([7], MappedJournal.Read(_folder).Select(Number));
        journal.Dispose();
    }

    [Fact]
    public void A_full_file_is_followed_by_the_next_without_a_gap()
    {
        using (var journal = new MappedJournal(_folder))
        {
            for (int i = 0; i < 40; i++)
                journal.Add(Record(i, size: 1_000_000));
        }
        Assert.True(Directory.GetFiles(_folder).Length > 1);
        Assert.Equal(Enumerable.Range(0, 40), MappedJournal.Read(_folder).Select(Number));
    }

    [Fact]
    public void Reading_to_the_end_includes_new_files()
    {
        using var tail = new JournalTail(_folder);
        using var journal = new MappedJournal(_folder);
        journal.Add(Record(0));
        Assert.Equal([0], tail.Read().Select(Number));
        for (int i = 1; i < 40; i++)
            journal.Add(Record(i, size: 1_000_000));
        Assert.Equal(Enumerable.Range(1, 39), tail.ReadToEnd().Select(Number));
        Assert.Empty(Enumerable.Range(0, 20).SelectMany(_ => tail.Read()));
    }

    private static byte[] Record(int number, int size = 20)
    {
        byte[] record = new byte[Math.Max(size, JournalRecord.HeaderSize + sizeof(int))];
        record[0] = Admitted.Number;
        BitConverter.TryWriteBytes(record.AsSpan(JournalRecord.HeaderSize), number);
        return record;
    }

    private static int Number(JournalRecord record) => BitConverter.ToInt32(record.Bytes.Span[JournalRecord.HeaderSize..]);
}
