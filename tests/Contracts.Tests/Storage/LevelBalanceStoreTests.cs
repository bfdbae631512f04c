using System.Reflection;
using Aurigraph.Node.Ports;
using Aurigraph.Storage.States;

namespace Aurigraph.Contracts.Tests.Storage;

/// <summary>Runs the contract of balance stores on LevelDB, where its library is installed.</summary>
public sealed class LevelBalanceStoreTests
{
    public static TheoryData<string> Facts { get; } =
        [.. typeof(BalanceStoreContract).GetMethods().Where(m => m.GetCustomAttribute<FactAttribute>() is not null).Select(m =>
            m.Name).Order(StringComparer.Ordinal)];

    [RequiresTheory(typeof(InstalledLevelDb))]
    [MemberData(nameof(Facts))]
    public void It_keeps_the_contract(string fact)
    {
        using var store = new LevelBalanceStore();
        typeof(BalanceStoreContract).GetMethod(fact)!.Invoke(store, BindingFlags.DoNotWrapExceptions, null, null, null);
    }

    private sealed class LevelBalanceStore : BalanceStoreContract, IDisposable
    {
        private readonly StateInFolder _state = new(LevelDatabase.Open, new StateStoreSettings { AccountsOnDisk = Accounts });

        protected override IStateStore Store => _state.Store;

        public void Dispose() => _state.Dispose();

        protected override void Restart() => _state.Close();
    }
}
