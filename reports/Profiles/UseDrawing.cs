using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Profiles;

/// <summary>Draws what the limiting resource of a run spent its time on.</summary>
internal static class UseDrawing
{
    private const int RowsMax = 6;
    private const int RowHeight = 40;
    private const int ValueWidth = 48;
    private const double ShownMin = 0.01;

    /// <summary>The chart; null if the run has not measured it. A window, a link and memory do no work of their own, so the busiest
    /// hardware is shown in their place.</summary>
    public static Block? Of(RunResult result)
    {
        if (result.Profile.Uses is not [{ Resource.Utilisation: > 0 } use, ..])
            return null;
        var name = ResourceName.Of(use.Resource.Name);
        string finding = $"The largest use of {name.At(use.Resource.Where)} is {WorkWords.Of(use.Largest)}";
        string note = $"Share of the busy time; {name.Loaded("", NumberFormat.Percent(use.Resource.Utilisation))}";
        return Figure.Of(new Heading(finding, note), narrow => Draw(use, finding, narrow));
    }

    private static string Draw(ResourceUse use, string finding, bool narrow)
    {
        WorkShare[] shown = [.. use.Shares.Take(RowsMax).Where(one => one.Share >= ShownMin)];
        double rest = 1 - shown.Sum(one => one.Share);
        int rows = shown.Length + (rest >= ShownMin ? 1 : 0);
        SvgCanvas canvas = new(narrow ? "narrow" : "wide", narrow ? 368 : 560, RowHeight * rows, finding);
        for (int row = 0; row < rows; row++)
        {
            (string label, double share) = row < shown.Length ? (WorkWords.Of(shown[row].Work), shown[row].Share) : ("other work", rest);
            double top = RowHeight * row, length = share * (canvas.Width - ValueWidth);
            canvas.Text(row == 0 ? "strong" : "", 0, top + 14, label);
            canvas.Rectangle(row == 0 ? "f1" : "f3", 0, top + 20, length, 12);
            canvas.Text("small", length + 6, top + 30, NumberFormat.Percent(share));
        }
        return canvas.ToString();
    }
}
