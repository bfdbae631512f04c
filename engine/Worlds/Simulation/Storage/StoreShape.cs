using Aurigraph.Experiment;

namespace Aurigraph.Simulation.Storage;

/// <summary>The current costs of one node's state store. They depend on the number of accounts and records. An account is created when it
/// is first used, and the state grows with it. A node that starts cold has a new store, whose costs also depend on its
/// <see cref="StoreAge"/>.</summary>
internal sealed class StoreShape
{
    /// <summary>The model is recomputed when the state has grown by this factor.</summary>
    private const double Step = 1.02;

    /// <summary>Fewer new records than this change the costs too little, even in an empty ledger.</summary>
    private const double RecordBytesStepMin = 1e6;

    private readonly ExperimentDefinition? _experiment;
    private readonly Container? _container;
    private readonly TouchedAccounts? _touched;
    private ExperimentDefinition? _grown;
    private double _existing = 1;
    private double _uses;

    // Null once the store has flushed as much as it holds, which is more than its upper levels keep.
    private StoreAge? _age;

    // Records that were created since the model was computed.
    private double _created;

    /// <summary>Creates a store whose size is constant.</summary>
    public StoreShape(StoreModel model) => Model = model;

    /// <summary>Creates the store of a node in a container.</summary>
    public StoreShape(ExperimentDefinition experiment, Container container, StoreModel model)
        : this(model)
    {
        Accounts accounts = experiment.Workload.Accounts;
        (_experiment, _grown, _container, _existing) = (experiment, experiment, container, accounts.Existing);
        ColdCache = experiment.StartsCold ? CacheFill.Of(experiment, container) : null;
        if (experiment.StartsCold && model.ReadsPerTransaction > 0)
            Age(default(StoreAge));
        if (_existing < 1 && model.OfAccounts().ReadsPerTransaction > 0)
            _touched = new TouchedAccounts(new AccountPopularity(accounts.Count, accounts.Zipf));
    }

    /// <summary>The cache while it fills; null if it is warm from the start.</summary>
    public CacheFill? ColdCache { get; private set; }

    /// <summary>The current costs.</summary>
    public StoreModel Model { get; private set; }

    /// <summary>The size of the existing accounts and records in bytes, before compression.</summary>
    public long StateBytes => (long)(((_experiment?.Storage.DataSize.Bytes ?? 0) * _existing) + (Model.Records?.Load.StoredBytes ?? 0));

    /// <summary>The bytes that the files of the store take now. Only for the store of a node in a container.</summary>
    public double DiskBytes() => DiskFootprint.State(_grown!, _container!, _existing);

    /// <summary>Empties the cache, which then has to fill again.</summary>
    public void EmptyCache() => ColdCache = _grown is null ? null : CacheFill.Of(_grown, _container!);

    /// <summary>The further bytes that a second copy of the state would take now. Only for the store of a node in a container.</summary>
    public double SnapshotRoom() => SnapshotModel.RoomOf(_grown!, _container!);

    /// <summary>Adds the accounts and records that newly applied transactions create.</summary>
    public void Applied(long transactions)
    {
        bool hasMoreAccounts = AddAccounts(transactions), hasMoreRecords = AddRecords(transactions);
        if (hasMoreAccounts || hasMoreRecords)
            Model = StoreModel.Of(_grown!, _container!, _existing, _age);
    }

    /// <summary>Counts a checkpoint of so many transactions, with the bytes that it writes beside its rows.</summary>
    public void Wrote(double transactions, long otherBytes)
    {
        if (_age?.After(Model, transactions, otherBytes) is { } age)
            Age(age.FlushedBytes > StateBytes ? null : age);
    }

    private void Age(StoreAge? age) => (_age, Model) = (age, StoreModel.Of(_grown!, _container!, _existing, age));

    private bool AddAccounts(long transactions)
    {
        if (_touched is null)
            return false;
        Accounts accounts = _experiment!.Workload.Accounts;
        _uses += transactions * Model.OfAccounts().ReadsPerTransaction;
        double existing = accounts.Existing + ((1 - accounts.Existing) * _touched.Among(_uses) / accounts.Count);
        if (existing < _existing * Step && existing < 1)
            return false;
        _existing = existing;
        return true;
    }

    private bool AddRecords(long transactions)
    {
        if (_grown is null || Model.Records is not { Load: { Growth: > 0 } load })
            return false;
        _created += transactions * load.Growth;
        if (_created * load.WrittenRowBytes < Math.Max(RecordBytesStepMin, (Step - 1) * load.StoredBytes))
            return false;
        (_grown, _created) = (RecordLoad.With(_grown, _grown.Workload.Accounts.AddedRecords + _created), 0);
        return true;
    }
}
