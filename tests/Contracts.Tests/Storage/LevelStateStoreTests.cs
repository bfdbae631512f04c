using System.Reflection;
using Aurigraph.Node.Ports;
using Aurigraph.Storage;
using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract of state stores on LevelDB, where its library is installed.</summary>
public sealed class LevelStateStoreTests
{
    public static TheoryData<string> Facts { get; } =
        [.. typeof(StateStoreContract).GetMethods().Where(m => m.GetCustomAttribute<FactAttribute>() is not null).Select(m => m.Name)
            .Order(StringComparer.Ordinal)];

    [RequiresTheory(typeof(InstalledLevelDb))]
    [MemberData(nameof(Facts))]
    public void It_keeps_the_contract(string fact)
    {
        using var store = new LevelStateStore();
        typeof(StateStoreContract).GetMethod(fact)!.Invoke(store, BindingFlags.DoNotWrapExceptions, null, null, null);
    }

    [RequiresTheory(typeof(InstalledLevelDb))]
    [InlineData("")]
    public void A_file_in_place_of_the_database_folder_is_a_clear_error(string content)
    {
        string path = Path.GetTempFileName();
        File.WriteAllText(path, content);
        StorageException found = Assert.Throws<StorageException>(() => LevelDatabase.Open(path, new StateStoreSettings()));
        Assert.StartsWith(path, found.Message, StringComparison.Ordinal);
        File.Delete(path);
    }

    [RequiresTheory(typeof(InstalledLevelDb))]
    [InlineData(100)]
    [InlineData(100_000)] // It takes several records.
    public void A_last_write_whose_end_never_reached_the_disk_is_dropped(int length)
    {
        using var state = new StateInFolder(LevelDatabase.Open);
        using (var database = LevelDatabase.Open(state.Folder, state.Settings))
        {
            database.Put("first"u8, "kept"u8);
            database.Commit(isSynced: true);
            database.Put("last"u8, [.. Enumerable.Repeat((byte)7, length)]);
            database.Commit(isSynced: true);
        }
        string journal = Directory.GetFiles(state.Folder, "*.log").Single();
        byte[] bytes = File.ReadAllBytes(journal);
        bytes.AsSpan(bytes.Length - (length / 2)).Clear();
        File.WriteAllBytes(journal, bytes);

        using var again = LevelDatabase.Open(state.Folder, state.Settings);

        Assert.Equal("kept"u8.ToArray(), again.Get("first"u8));
        Assert.Null(again.Get("last"u8));
    }

    private sealed class LevelStateStore : StateStoreContract, IDisposable
    {
        private readonly StateInFolder _state = new(LevelDatabase.Open);

        protected override IStateStore Store => _state.Store;

        public void Dispose() => _state.Dispose();

        protected override void Restart() => _state.Close();
    }
}
