<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { Welcome } from './team.svelte.ts';
  import WelcomeForm from './WelcomeForm.svelte';

  const app = getApp();
  const welcome = new Welcome(app);
  welcome.choose('join');
  welcome.onDone = () => app.overlays.close();
</script>

<Dialog
  open
  title="Join a team"
  description="This device becomes a new member. What it keeps now is set aside in its data folder, and no longer shown here."
  testid="rejoin-dialog"
  onClose={() => app.overlays.close()}
>
  <WelcomeForm {welcome} />
</Dialog>
