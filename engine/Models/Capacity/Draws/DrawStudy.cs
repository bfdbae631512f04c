using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Draws;

/// <summary>Draws all uncertain inputs of a scenario together, as points of a Sobol sequence. Closed forms at many points give quantiles
/// and sensitivity indices; the caller simulates the first few points.</summary>
public sealed class DrawStudy
{
    private const int ScreeningRows = 8;

    private const double Negligible = 1e-3;

    /// <summary>Rows for the indices. For the four plans of the catalog, these are then mostly within 0.03 of those from 1,024
    /// rows.</summary>
    private const int IndexRowsMax = 256;

    /// <summary>An input whose total effect is below <see cref="Faint"/> after so many rows, or twice as many, gets no more.</summary>
    private const int IndexRowsMin = 64;
    private const double Faint = 0.01;

    /// <summary>Used for draws without any limit.</summary>
    private const double TpsMax = 1e12;

    private readonly ulong _seed;
    private readonly SobolSequence _sequence;
    private readonly int[] _dimensions;
    private readonly List<double> _forms = [];
    private readonly List<string> _resources = [];
    private readonly Lock _lock = new();
    private readonly Lazy<(int[] Active, SensitivityIndices Indices)> _indices;
    private string _fault = "";

    /// <summary>Creates a study without drawing anything.</summary>
    /// <param name="draws">The scenario.</param>
    /// <param name="dimensions">Assigns a dimension to each input.</param>
    /// <param name="seed">Scrambles the points. Must be the same for all compared scenarios.</param>
    public DrawStudy(IScenarioDraws draws, SharedDimensions dimensions, ulong seed)
    {
        (Draws, _seed, _sequence) = (draws, seed, new SobolSequence(seed));
        _dimensions = [.. draws.Inputs.Select(dimensions.Of)];
        _indices = new(Indices);
    }

    /// <summary>The scenario.</summary>
    public IScenarioDraws Draws { get; }

    /// <summary>The seed of the samples and the dimension of each input. With the scenario, they determine all samples.</summary>
    public string Points => $"{_seed} {string.Join(' ', _dimensions)}";

    /// <summary>The experiment of a draw; null when its values are not valid together.</summary>
    public ExperimentDefinition? Experiment(int draw) => Draws.At(Point(draw)).Experiment;

    /// <summary>The lowest ceiling of a draw, transactions per second; NaN when its values are not valid together.</summary>
    public double ClosedForm(int draw)
    {
        lock (_lock)
        {
            while (_forms.Count <= draw)
            {
                ScenarioDraw drawn = Draws.At(Point(_forms.Count));
                (double tps, string resource) = drawn.Experiment is { } experiment ? LowestCeiling.Of(experiment) : (double.NaN, "");
                if (_fault.Length == 0)
                    _fault = drawn.Error;
                _forms.Add(Math.Min(tps, TpsMax));
                _resources.Add(resource);
            }
            return _forms[draw];
        }
    }

    /// <summary>Draws until the interval is stable and determines which inputs it depends on.</summary>
    /// <param name="ratios">Ratios of simulated knee to closed form, from the simulated draws.</param>
    /// <param name="byChance">The same ratios for several seeds with the inputs as stated; optional.</param>
    public DrawnCapacity Find(IReadOnlyList<double> ratios, IReadOnlyList<double>? byChance = null)
    {
        var interval = DrawInterval.Find(ClosedForm, ratios, byChance);
        double middle = ratios.Count == 0 ? 1 : Quantile.Median(ratios);
        double[] values = [.. _forms.Select(f => f * middle)];
        string[] binding = [.. _resources.Where(r => r.Length > 0)];
        return new DrawnCapacity
        {
            Values = values,
            Invalid = _forms.Count(double.IsNaN),
            InvalidExample = _fault,
            Misfits = _forms.Count(f => f == 0),
            Low = interval.Low,
            Median = interval.Median,
            High = interval.High,
            Ratios = ratios,
            Binding =
                [.. binding.GroupBy(r => r, StringComparer.Ordinal)
                .Select(g => new BindingShare(g.Key, (double)g.Count() / binding.Length))
                .OrderByDescending(b => b.Share).ThenBy(b => b.Resource, StringComparer.Ordinal)],
            Inputs = Sensitivities(values, interval.High - interval.Low),
            IsSettled = interval.IsSettled,
        };
    }

    /// <summary>The inputs that matter by closed forms, most important first. Needs no simulation.</summary>
    /// <param name="totalMin">The total effect that an input must exceed, from 0 to 1.</param>
    public IReadOnlyList<UncertainInput> Leading(double totalMin) =>
        [.. _indices.Value.Active.Zip(_indices.Value.Indices.Total, (input, total) => (Input: Draws.Inputs[input], Total: total))
            .Where(i => i.Total > totalMin).OrderByDescending(i => i.Total).ThenBy(i => i.Input.Path, StringComparer.Ordinal)
            .Select(i => i.Input)];

    private (int[] Active, SensitivityIndices Indices) Indices()
    {
        int inputs = Draws.Inputs.Count;
        // Inputs with almost no effect in the first rows keep their nominal value, so that the remaining rows are spent on the others.
        SensitivityIndices screening =
            new IndexRows((point, near) => Logarithm([.. point.Select(s => (double?)s)], near), inputs, _seed).Of(ScreeningRows);
        int[] active = [.. Enumerable.Range(0, inputs).Where(i => screening.Total[i] > Negligible)];
        var rows = new IndexRows((point, near) => Logarithm(Spread(point, active), near), active.Length, _seed);
        for (int count = IndexRowsMin; count < IndexRowsMax; count *= 2)
            rows.DropFaint(count, Faint);
        return (active, rows.Of(IndexRowsMax));
    }

    private InputSensitivity[] Sensitivities(double[] values, double width)
    {
        (int[] active, SensitivityIndices indices) = _indices.Value;
        return [.. Enumerable.Range(0, Draws.Inputs.Count).Select(i =>
        {
            int place = Array.IndexOf(active, i);
            double[] shares = [.. Enumerable.Range(0, values.Length).Select(draw => _sequence.At(draw, _dimensions[i]))];
            double ratio = place < 0 ? 1 : ValueOfInformation.WidthRatio(values, shares, _seed);
            return new InputSensitivity(Draws.Inputs[i], place < 0 ? 0 : indices.First[place], place < 0 ? 0 : indices.Total[place],
                width * ratio, 1 - ratio);
        }).OrderByDescending(s => s.Total).ThenBy(s => s.Input.Path, StringComparer.Ordinal)];
    }

    private double?[] Spread(double[] point, int[] active)
    {
        double?[] all = new double?[Draws.Inputs.Count];
        for (int i = 0; i < active.Length; i++)
            all[active[i]] = point[i];
        return all;
    }

    /// <summary>The logarithm of the rate, because rates differ by factors. Rates below one transaction per second count as one.</summary>
    /// <param name="point">The draw.</param>
    /// <param name="near">The result for a similar draw; NaN if there is none.</param>
    private double Logarithm(IReadOnlyList<double?> point, double near) => Draws.At(point).Experiment is { } experiment
        ? Math.Log(Math.Clamp(LowestCeiling.Near(experiment, Math.Exp(near)).Tps, 1, TpsMax)) : double.NaN;

    private double?[] Point(int draw) => [.. _dimensions.Select(dimension => (double?)_sequence.At(draw, dimension))];
}
