using Aurigraph.Experiment;

namespace Aurigraph.Simulation.Storage;

/// <summary>The current costs of one node's state store. They depend on the number of accounts. An account is created when it is first
/// used, and the state grows with it.</summary>
internal sealed class StoreShape
{
    /// <summary>The model is recomputed when the state has grown by this factor.</summary>
    private const double Step = 1.02;

    private readonly ExperimentDefinition? _experiment;
    private readonly Container? _container;
    private readonly TouchedAccounts? _touched;
    private double _existing = 1;
    private double _uses;

    /// <summary>Creates a store whose size is constant.</summary>
    public StoreShape(StoreModel model) => Model = model;

    /// <summary>Creates the store of a node in a container.</summary>
    public StoreShape(ExperimentDefinition experiment, Container container, StoreModel model)
        : this(model)
    {
        Accounts accounts = experiment.Workload.Accounts;
        (_experiment, _container, _existing) = (experiment, container, accounts.Existing);
        ColdCache = CacheFill.Of(experiment, container);
        if (_existing < 1 && model.ReadsPerTransaction > 0)
            _touched = new TouchedAccounts(new AccountPopularity(accounts.Count, accounts.Zipf));
    }

    /// <summary>The cache while it fills; null if it is warm from the start.</summary>
    public CacheFill? ColdCache { get; }

    /// <summary>The current costs.</summary>
    public StoreModel Model { get; private set; }

    /// <summary>The size of the existing accounts in bytes, before compression.</summary>
    public long StateBytes => (long)((_experiment?.Storage.DataSize.Bytes ?? 0) * _existing);

    /// <summary>Adds the accounts that newly applied transactions create.</summary>
    public void Applied(long transactions)
    {
        if (_touched is null)
            return;
        Accounts accounts = _experiment!.Workload.Accounts;
        _uses += transactions * Model.ReadsPerTransaction;
        double existing = accounts.Existing + ((1 - accounts.Existing) * _touched.Among(_uses) / accounts.Count);
        if (existing < _existing * Step && existing < 1)
            return;
        _existing = existing;
        Model = StoreModel.Of(_experiment, _container!, existing);
    }
}
