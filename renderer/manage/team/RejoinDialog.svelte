<script lang="ts">
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { Welcome } from './welcome.svelte.ts';
  import EncryptionStep from './EncryptionStep.svelte';
  import WelcomeForm from './WelcomeForm.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const welcome = new Welcome(app);
  welcome.choose('join');
  welcome.onDone = () => app.overlays.close();
</script>

<Dialog
  open
  title={t('joinMode')}
  description={t('rejoinText')}
  testid="rejoin-dialog"
  onClose={() => app.overlays.close()}
>
  <WelcomeForm {welcome} />
</Dialog>
<EncryptionStep choice={welcome.encryption} />
