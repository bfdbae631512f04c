using Aurigraph.Reports.Model;
using Aurigraph.Reports.Replay;
using Aurigraph.Reports.Tests.Output;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Tests.Replay;

[Trait("Category", "live")]
public class ReplayPageInBrowserTests
{
    private const string VisibleLanes =
        "[...document.querySelectorAll('#lanes > div')].filter(l => l.offsetHeight > 0).map(l => l.children[0].textContent).join()";

    private const string Selected = "document.getElementById('selected').textContent";

    [Requires(Need.Chromium)]
    public async Task Readers_step_through_the_events_before_a_violation_and_hide_nodes()
    {
        using var folder = new TemporaryFolder();
        string page = folder["replay.html"];
        await File.WriteAllTextAsync(page, HtmlWriter.Page(ReplayPage.Of(SampleWindow.Window, Caveats.None)));
        await using Browser browser = await Browser.OpenAsync(page);

        Assert.Equal("validator-1,validator-2,validator-3", await browser.EvaluateAsync(VisibleLanes));
        Assert.Equal("5.010000 s  validator-3 leads in term 2", await browser.EvaluateAsync(Selected));

        await browser.PressAsync("ArrowLeft");
        Assert.Equal("5.003000 s  validator-1 receives a request (2.000 ms under way)", await browser.EvaluateAsync(Selected));
        Assert.Equal("5.003000validator-1receives a request",
            await browser.EvaluateAsync("document.querySelector('#rows [aria-selected=true]').textContent"));
        await browser.PressAsync("v");
        Assert.Equal("5.010000 s  validator-3 leads in term 2", await browser.EvaluateAsync(Selected));

        await browser.EvaluateAsync("document.querySelector('#nodes input').click()");
        Assert.Equal("validator-2,validator-3", await browser.EvaluateAsync(VisibleLanes));
        Assert.Equal("3", await browser.EvaluateAsync("document.querySelectorAll('#rows > div').length"));
    }
}
