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

    private sealed class LevelStateStore : StateStoreContract, IDisposable
    {
        private readonly StateInFolder _state = new(LevelDatabase.Open);

        protected override IStateStore Store => _state.Store;

        public void Dispose() => _state.Dispose();

        protected override void Restart() => _state.Close();
    }
}
